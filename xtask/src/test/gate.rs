//! The test files that every change must pass. All others are in the full run.
//!
//! Everybody waits for these, so a feature gets one quick file here, with real tabs or a real relay
//! where it uses them. Its edge cases, random searches and waits for real timeouts go into other
//! files. CONTRIBUTING.md has the time budget.

/// In the order in which they start: long ones first, so that none runs alone at the end.
pub(super) const FILES: &[&str] = &[
    // What earlier releases have stored.
    "tests/released/released.test.mjs",
    // Plain nodes, Redux, Zustand, text and Yjs on a relay, through every event of a room's life.
    "tests/relay/conformance.test.mjs",
    // Rooms and fixed clusters through an app's releases.
    "tests/relay/app-life.test.mjs",
    // In real tabs. `user` has the frameworks, text fields, saving and app updates, and
    // `own-server` has `createServer`, effects and files.
    "tests/browser/user.test.mjs",
    "tests/browser/history.test.mjs",
    "tests/browser/own-server.test.mjs",
    "tests/browser/crashes.test.mjs",
    "tests/browser/background.test.mjs",
    "tests/browser/cdn.test.mjs",
    "tests/browser/sync.test.mjs",
    "tests/browser/people.test.mjs",
    "tests/browser/presence.test.mjs",
    // The core, and these lists.
    "tests/core/lib.rs",
    "src/lib.rs",
    "xtask/src/main.rs",
    // The relay, its command line, and each HTTP route with each kind of token.
    "tests/relay/access.test.mjs",
    "tests/relay/backend-client.test.mjs",
    "tests/relay/private.test.mjs",
    "tests/relay/file-copies.test.mjs",
    "relay/tests/restless.rs",
    "relay/tests/commands.rs",
    "relay/src/lib.rs",
    "relay/src/main.rs",
    // The types, and documents.
    "tests/types/types.test.mjs",
    "tests/node/documents.test.mjs",
    "tests/node/document-migrations.test.mjs",
    "tests/node/document-methods.test.mjs",
    "tests/relay/documents.test.mjs",
    "tests/node/gestures.test.mjs",
    "tests/node/held-gesture.test.mjs",
    // The API, fixed clusters and the add-ons, in Node.js.
    "tests/node/production.test.mjs",
    "tests/node/errors.test.mjs",
    "tests/node/api.test.mjs",
    "tests/node/parity.test.mjs",
    "tests/node/collection.test.mjs",
    "tests/node/devtools.test.mjs",
    "tests/node/storage.test.mjs",
    "tests/node/shared-server.test.mjs",
    "tests/node/broadcast.test.mjs",
    "tests/node/effects.test.mjs",
    "tests/node/undo.test.mjs",
    "tests/node/methods.test.mjs",
    "tests/node/private.test.mjs",
    "tests/node/merge-format.test.mjs",
    // The package's layout, and the docs' links.
    "tests/node/bundles.test.mjs",
    "tests/node/links.test.mjs",
];
