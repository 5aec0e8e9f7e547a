//! Runs this program as a child process: the server under test, or the bare baseline server.

use super::load::instant_now;
use anyhow::{Context, Result, bail, ensure};
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

/// How long the background worker's first run may take.
const WORKER_TIMEOUT: Duration = Duration::from_secs(600);

/// A server child process, killed on drop.
pub struct ServerProcess {
    child: Child,
    pub address: SocketAddr,
}

impl ServerProcess {
    /// Starts this program with `arguments` and waits until it prints its URL. `before` is an optional wrapper command,
    /// such as a tracer. The log goes to a file in `folder`.
    pub fn start(before: &[&str], arguments: &[&str], folder: &Path) -> Result<Self> {
        Self::start_program(&std::env::current_exe().context("where is this program?")?, before, arguments, folder)
    }

    /// Like `start`, for another build of the program.
    pub fn start_program(own: &Path, before: &[&str], arguments: &[&str], folder: &Path) -> Result<Self> {
        let mut command = match before.split_first() {
            None => Command::new(own),
            Some((program, its)) => {
                let mut command = Command::new(program);
                command.args(its).arg(own);
                command
            }
        };
        let log = std::fs::File::options().create(true).append(true).open(folder.join("log"))?;
        // Use a separate process group, so that a tracer and the traced process are killed together.
        command.args(arguments).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(log);
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let mut child = command.spawn().with_context(|| format!("{command:?} does not start"))?;
        let out = child.stdout.take().context("no output")?;
        let mut lines = BufReader::new(out).lines();
        let found = lines.by_ref().map_while(std::result::Result::ok).find_map(|line| {
            let rest = line.split_once("http://").map(|(_, rest)| rest)?;
            rest.split(|c: char| c.is_whitespace() || c == '/').next()?.parse().ok()
        });
        let Some(address) = found else {
            let _ = child.kill();
            let log = std::fs::read_to_string(folder.join("log")).unwrap_or_default();
            bail!("{arguments:?} did not say where it is served:\n{log}");
        };
        // Drain later output, so that the pipe does not fill up.
        std::thread::spawn(move || lines.for_each(drop));
        Ok(Self { child, address })
    }

    /// Sends SIGTERM and waits for a clean exit.
    pub fn stop(mut self) -> Result<()> {
        let told = Command::new("kill").arg(self.child.id().to_string()).status()?;
        ensure!(told.success() && self.child.wait()?.success(), "the server did not stop in order");
        Ok(())
    }

    pub fn pid(&self) -> u32 {
        self.child.id()
    }
}

/// The CPU time (user and system) used so far by all threads of a process.
pub fn read_cpu_time(id: u32) -> Result<Duration> {
    let mut nanos = 0;
    for thread in std::fs::read_dir(format!("/proc/{id}/task"))? {
        // Fields: time on the CPU, time waiting, timeslices (Linux, Documentation/scheduler/sched-stats.rst).
        let said = std::fs::read_to_string(thread?.path().join("schedstat")).unwrap_or_default();
        nanos += said.split(' ').next().and_then(|first| first.parse::<u64>().ok()).unwrap_or(0);
    }
    Ok(Duration::from_nanos(nanos))
}

/// The CPU time of all programs that this one has waited for, and of theirs.
pub(super) fn read_cpu_time_of_ended_children() -> Result<Duration> {
    // `cutime` and `cstime` of proc_pid_stat(5), counted from the end of the name. A tick has 10 ms.
    let stat = std::fs::read_to_string("/proc/self/stat")?;
    let fields = stat.rsplit(')').next().unwrap_or_default().split_whitespace();
    let ticks: u64 = fields.skip(13).take(2).map(str::parse::<u64>).sum::<Result<_, _>>()?;
    Ok(Duration::from_millis(ticks * 10))
}

/// Waits until the server has been idle for some seconds, and returns its CPU time so far.
pub(super) fn wait_until_idle(server: &ServerProcess) -> Result<Duration> {
    let (began, mut before) = (instant_now(), read_cpu_time(server.pid())?);
    loop {
        std::thread::sleep(Duration::from_secs(3));
        let now = read_cpu_time(server.pid())?;
        if now.saturating_sub(before) < Duration::from_millis(60) {
            return Ok(now);
        }
        ensure!(began.elapsed() < WORKER_TIMEOUT, "the worker is still busy after {} s", WORKER_TIMEOUT.as_secs());
        before = now;
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        // Use the POSIX form `-s KILL`, because dash rejects `--` after `-9`.
        let group = format!("kill -s KILL -- -{}", self.child.id());
        let _ = Command::new("sh").args(["-c", &group]).stderr(Stdio::null()).status();
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Read;
    use std::os::unix::process::CommandExt;

    #[test]
    #[ignore = "ci: needs a shell"]
    fn what_a_tracer_started_ends_with_it() {
        let script = "(echo; sleep 20; echo survived) & wait";
        let mut child =
            Command::new("sh").args(["-c", script]).stdout(Stdio::piped()).process_group(0).spawn().unwrap();
        let mut out = child.stdout.take().unwrap();
        out.read_exact(&mut [0]).unwrap();
        drop(ServerProcess { child, address: ([127, 0, 0, 1], 0).into() });
        assert_eq!(std::io::read_to_string(out).unwrap(), "");
    }
}
