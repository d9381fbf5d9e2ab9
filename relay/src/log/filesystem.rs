//! File system helpers that never open the file in question.
//!
//! On POSIX systems, closing any descriptor of a file releases all locks that the process holds on
//! it. Only SQLite may open a database file.

use std::fs::{self, File};
use std::io;
use std::path::Path;

/// Identifies a file or folder, whichever path, link or letter case leads to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileId(#[cfg(unix)] (u64, u64), #[cfg(not(unix))] std::path::PathBuf);

impl FileId {
    /// `None` if nothing exists at this path.
    pub fn of(path: &Path) -> Option<Self> {
        #[cfg(unix)]
        {
            use std::os::unix::fs::MetadataExt as _;
            fs::metadata(path).ok().map(|file| Self((file.dev(), file.ino())))
        }
        #[cfg(not(unix))]
        fs::canonicalize(path).ok().map(Self)
    }
}

fn folder_of(file: &Path) -> &Path {
    file.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Makes the directory entry of a new file durable. Windows does that by itself.
pub(super) fn sync_folder(file: &Path) -> io::Result<()> {
    if cfg!(unix) { File::open(folder_of(file))?.sync_all() } else { Ok(()) }
}

/// Gives a file that root has created to the folder's owner, so that the service can still use it
/// after a command was run with `sudo`.
///
/// # Errors
/// When the file or its folder does not exist.
pub fn inherit_owner(file: &Path) -> io::Result<()> {
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt as _, lchown};
        let folder = fs::metadata(folder_of(file))?;
        if fs::metadata(file)?.uid() == 0 && folder.uid() != 0 {
            lchown(file, Some(folder.uid()), Some(folder.gid()))?;
        }
    }
    #[cfg(not(unix))]
    fs::metadata(file)?;
    Ok(())
}
