/** A status's `reason` until the first attempt to connect has ended. */
export const CONNECTING = 'the connection is not open yet'
