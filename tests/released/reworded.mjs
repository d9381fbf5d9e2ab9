// Error codes are stable, but the wording of messages is not. Each pair is a fragment of the last
// release's tests and its replacement, which api.test.mjs applies before it runs those tests.
//
// The release's checkout is reused, so a replacement must not contain any old fragment. Most
// fragments are inside regular expressions: escape special characters.
export const REWORDED = [
  [', which JSON cannot carry', ', which is not JSON-serializable'],
  ['is part of itself', 'is a circular reference'],
  ['knows the events', 'accepts the events'],
  ['the reducer has changed the old state', 'the reducer mutated the previous state'],
  ['what the cluster has committed stays', 'DevTools can inspect committed actions'],
  ['it has not been connected yet', 'the connection is not open yet'],
]
