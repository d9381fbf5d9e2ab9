//! How a run ended.

crate::plan::numbers! {
    /// Performs and reads.
    ops: "performs and reads",
    /// Entries committed.
    committed: "entries committed",
    /// Terms that had a leader.
    elections: "leaders elected",
    /// Tabs that were opened.
    opened: "tabs opened",
    /// Tabs that closed or crashed.
    died: "died",
    /// Tabs that froze, with or without a warning.
    frozen: "froze",
    /// How often a host loaded a node from storage.
    adopted: "nodes loaded",
    /// Locks that were stolen from a silent host.
    stolen: "locks stolen",
    /// How often all tabs died at once.
    extinct: "times all tabs died",
    /// How often a user ended the cluster.
    destroyed: "times destroyed",
    /// How often the site's data were deleted.
    cleared: "times site data cleared",
    /// How often storage stopped answering a tab.
    hung: "times storage hung",
    /// Long tasks of slow pages.
    long_tasks: "long tasks",
    /// How many clusters were founded.
    founded: "clusters founded",
}
