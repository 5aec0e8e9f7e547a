//! Ensures that files which root creates in the service's data folder belong to the service's user (docs/operating/operations.md).

use std::path::Path;

/// Sets the umask so that this process creates files with mode 600 and folders with mode 700.
pub fn set_private_umask() {
    #[cfg(unix)]
    rustix::process::umask(rustix::fs::Mode::RWXG | rustix::fs::Mode::RWXO);
}

/// If root runs the program on another user's folder, switches to that user's effective ids and returns `true`. For a
/// missing folder, its nearest existing parent decides. The process keeps root's capabilities, so it can still read an
/// archive in root's home.
///
/// Linux changes ids per thread, so call this before any thread starts.
///
/// # Errors
/// If the system forbids the change, as a container without `CAP_SETUID` does.
#[cfg(target_os = "linux")]
pub fn switch_to_folder_owner_user(folder: &Path) -> std::io::Result<bool> {
    use rustix::process::{Gid, Uid, geteuid};
    use rustix::thread::{capabilities, set_capabilities, set_thread_res_gid, set_thread_res_uid};
    use std::os::unix::fs::MetadataExt;
    let found = std::path::absolute(folder)?.ancestors().find_map(|path| path.metadata().ok());
    let Some(of) = found.filter(|of| geteuid().is_root() && of.uid() != 0) else { return Ok(false) };
    let before = capabilities(None)?;
    set_thread_res_gid(None::<Gid>, Gid::from_raw(of.gid()), None::<Gid>)?;
    set_thread_res_uid(None::<Uid>, Uid::from_raw(of.uid()), None::<Uid>)?;
    set_capabilities(None, before)?;
    Ok(true)
}

/// Does nothing on other systems. Run commands as the service's user there.
#[cfg(not(target_os = "linux"))]
pub fn switch_to_folder_owner_user(_: &Path) -> std::io::Result<bool> {
    Ok(false)
}

/// Whether root owns `file` while another user owns `folder`.
#[cfg(unix)]
pub fn is_wrongly_root_owned(folder: &Path, file: &Path) -> bool {
    let owner = |path: &Path| path.metadata().ok().map(|of| std::os::unix::fs::MetadataExt::uid(&of));
    owner(file) == Some(0) && owner(folder) != Some(0)
}

/// Always false, because other systems have no root user.
#[cfg(not(unix))]
pub fn is_wrongly_root_owned(_: &Path, _: &Path) -> bool {
    false
}
