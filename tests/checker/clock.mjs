// Lets a user pause without waiting. Import it before the package, which keeps the clock that it finds.
const now = performance.now.bind(performance)
let skipped = 0
performance.now = () => now() + skipped

/** That ends an undo step of typing, and allows another attempt to connect. */
export const skipSecond = () => void (skipped += 1001)
