import Link from 'next/link'
import { getSession } from '@/lib/session'
import { LogOut } from './login'
import './style.css'

export const metadata = { title: '__NAME__', icons: 'data:,' }

export default async function Layout({ children }: LayoutProps<'/'>) {
  const { user } = await getSession()
  return (
    <html lang="en">
      <body>
        <header>
          <Link href="/">__NAME__</Link>
          {user && <LogOut name={user.name} />}
        </header>
        <main>{children}</main>
      </body>
    </html>
  )
}
