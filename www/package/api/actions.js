// Parses the actions that the core passes as JSON: to the reducer, and then with the prediction, the
// commit and the perform's result.
//
// The state may contain parts of the reducer's action, so the app's code always gets its own copy. The
// package's code never mutates an action, and shares the reducer's if that is a document's change.

export class Actions {
  #isChange
  /**
   * The last change that was reduced.
   * @type {{ json: string, action: unknown } | undefined}
   */
  #last

  /** @param {(action: unknown) => boolean} [isChange] */
  constructor(isChange) {
    this.#isChange = isChange
  }

  /** @param {string} json */
  forReducer(json) {
    const action = JSON.parse(json)
    this.#last = this.#isChange?.(action) ? { json, action } : undefined
    return action
  }

  /**
   * @param {string} json
   * @param {boolean} isForApp
   */
  parse(json, isForApp) {
    return !isForApp && json === this.#last?.json ? this.#last.action : JSON.parse(json)
  }
}
