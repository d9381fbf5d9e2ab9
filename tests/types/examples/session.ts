// The logged-in user of the docs' examples.
export declare const url: string
export declare const user: string
export declare const token: () => Promise<string>
