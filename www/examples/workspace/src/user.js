// What a user says about themselves. It comes from their page, which can send anything.
import * as z from 'zod'

export const User = z.object({ name: z.string().min(1), color: z.string() })
export const Reader = User.extend({ documentId: z.string() })
