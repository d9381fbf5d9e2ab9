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
    // Pages that perform during a release.
    "tests/relay/old-performs.test.mjs",
    // In real tabs. `user` has the frameworks, text fields, saving and app updates, and
    // `own-server` has `createServer`, effects and files. `oracle` has each framework's `useShared`.
    "tests/browser/user.test.mjs",
    "tests/browser/history.test.mjs",
    "tests/browser/own-server.test.mjs",
    "tests/browser/oracle.test.mjs",
    "tests/browser/angular.test.mjs",
    "tests/browser/crashes.test.mjs",
    "tests/browser/background.test.mjs",
    "tests/browser/cdn.test.mjs",
    "tests/browser/sync.test.mjs",
    "tests/browser/people.test.mjs",
    "tests/browser/presence.test.mjs",
    "tests/browser/head-start.test.mjs",
    "tests/browser/first-code.test.mjs",
    // The core, and these lists.
    "tests/core/lib.rs",
    "src/lib.rs",
    "xtask/src/main.rs",
    // The relay, its command line, and each HTTP route with each kind of token.
    "tests/relay/access.test.mjs",
    "tests/relay/backend-client.test.mjs",
    "tests/relay/capacity.test.mjs",
    "tests/relay/resting-rooms.test.mjs",
    "tests/relay/full-rooms.test.mjs",
    "tests/relay/closed.test.mjs",
    "tests/relay/many-documents.test.mjs",
    "tests/relay/private.test.mjs",
    "tests/relay/file-copies.test.mjs",
    "tests/relay/vite.test.mjs",
    "tests/relay/command.test.mjs",
    "tests/relay/command-modules.test.mjs",
    "tests/relay/data-folders.test.mjs",
    "tests/relay/latest-state.test.mjs",
    "tests/relay/first-view-route.test.mjs",
    "relay/tests/restless.rs",
    "relay/tests/commands.rs",
    "relay/src/lib.rs",
    "relay/src/main.rs",
    // The types, and documents.
    "tests/types/types.test.mjs",
    "tests/node/documents.test.mjs",
    "tests/node/document-migrations.test.mjs",
    "tests/node/document-methods.test.mjs",
    "tests/node/closed-rules.test.mjs",
    "tests/node/document-unsaved.test.mjs",
    "tests/node/document-forms.test.mjs",
    "tests/node/late-engine.test.mjs",
    "tests/node/document-mutations.test.mjs",
    "tests/node/grids.test.mjs",
    "tests/node/trees.test.mjs",
    "tests/node/additions.test.mjs",
    "tests/node/key-order.test.mjs",
    "tests/node/added-rules.test.mjs",
    "tests/node/large-changes.test.mjs",
    "tests/node/tables.test.mjs",
    "tests/node/bulk-changes.test.mjs",
    "tests/node/document-update.test.mjs",
    "tests/node/late-setters.test.mjs",
    "tests/node/outline-checker.test.mjs",
    "tests/node/store-defaults.test.mjs",
    "tests/node/jotai.test.mjs",
    "tests/node/document-undo.test.mjs",
    "tests/relay/documents.test.mjs",
    "tests/relay/nothing-vanishes.test.mjs",
    "tests/node/gestures.test.mjs",
    "tests/node/held-gesture.test.mjs",
    "tests/node/failing-stores.test.mjs",
    "tests/node/pinia.test.mjs",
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
    "tests/node/ordinary-code.test.mjs",
    "tests/node/undo.test.mjs",
    "tests/node/methods.test.mjs",
    "tests/node/private.test.mjs",
    "tests/node/merge-format.test.mjs",
    "tests/node/change-cost.test.mjs",
    "tests/node/crossings.test.mjs",
    "tests/node/state-limit.test.mjs",
    // The package's entries and layout, the linter, file names, and the docs' links and claims.
    "tests/node/entries.test.mjs",
    "tests/node/eslint.test.mjs",
    "tests/node/file-names.test.mjs",
    "tests/node/bundles.test.mjs",
    "tests/node/links.test.mjs",
    "tests/node/manual.test.mjs",
];

#[cfg(test)]
mod tests {
    use std::fs;

    use super::FILES;
    use crate::tools;

    /// For each entry of the package, a test file that fails if the entry is broken.
    const ENTRIES: &[(&str, &str)] = &[
        (".", "tests/node/api.test.mjs"),
        ("./shared", "tests/node/documents.test.mjs"),
        ("./react", "tests/browser/oracle.test.mjs"),
        ("./vue", "tests/browser/oracle.test.mjs"),
        ("./svelte", "tests/browser/oracle.test.mjs"),
        ("./solid", "tests/browser/oracle.test.mjs"),
        ("./angular", "tests/browser/angular.test.mjs"),
        ("./redux", "tests/relay/conformance.test.mjs"),
        ("./zustand", "tests/relay/conformance.test.mjs"),
        ("./undo", "tests/node/undo.test.mjs"),
        ("./text", "tests/relay/conformance.test.mjs"),
        ("./yjs", "tests/relay/conformance.test.mjs"),
        ("./collection", "tests/node/collection.test.mjs"),
        ("./effects", "tests/node/effects.test.mjs"),
        ("./methods", "tests/node/methods.test.mjs"),
        ("./view", "tests/node/private.test.mjs"),
        ("./background", "tests/browser/background.test.mjs"),
        ("./server", "tests/browser/own-server.test.mjs"),
        ("./backend", "tests/relay/backend-client.test.mjs"),
        ("./vite", "tests/relay/vite.test.mjs"),
        ("./files", "tests/relay/file-copies.test.mjs"),
        ("./history", "tests/browser/history.test.mjs"),
        ("./devtools", "tests/node/devtools.test.mjs"),
        ("./socket.io", "tests/node/shared-server.test.mjs"),
        ("./inline", "tests/node/entries.test.mjs"),
        ("./slim", "tests/node/entries.test.mjs"),
        ("./conflux_bg.wasm", "tests/node/entries.test.mjs"),
        ("./conflux_room.wasm", "tests/node/entries.test.mjs"),
        ("./openapi.json", "tests/relay/access.test.mjs"),
        ("./package.json", "tests/node/entries.test.mjs"),
    ];

    #[test]
    fn each_entry_of_the_package_has_a_test_in_the_gate() {
        let text = fs::read_to_string(tools::root().join("package.json")).expect("package.json");
        let package = jzon::parse(&text).expect("JSON");
        let exports: Vec<_> = package["exports"].entries().map(|(entry, _)| entry).collect();
        for entry in &exports {
            assert!(
                ENTRIES.iter().any(|(name, file)| name == entry && FILES.contains(file)),
                "give the entry {entry} a quick test, and list it in FILES and ENTRIES of gate.rs"
            );
        }
        assert_eq!(ENTRIES.len(), exports.len(), "ENTRIES has an entry that package.json lacks");
    }
}
