//! A minimal HTTP server that serves the built site on localhost during development.
//!
//! It sends what a static host would send, plus `no-store`, so that a reload always shows the
//! newest build, and `Access-Control-Allow-Origin`, so that sandboxed frames can load modules.

use anyhow::{Result, anyhow};
use std::fs;
use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::thread;
use std::time::Duration;

/// Requests with longer headers are dropped.
const MAX_REQUEST_BYTES: u64 = 16 * 1024;
const IO_TIMEOUT: Duration = Duration::from_secs(10);

pub fn bind(port: u16) -> Result<TcpListener> {
    TcpListener::bind(("127.0.0.1", port)).map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => {
            anyhow!("port {port} is in use: choose another one with --port")
        }
        _ => anyhow!("port {port} cannot be opened: {error}"),
    })
}

pub fn announce(listener: &TcpListener) -> Result<()> {
    let address = listener.local_addr()?;
    println!("\n  consensus playground: http://{address}/\n\n  Ctrl-C ends it.");
    Ok(())
}

/// Serves the folder until the process ends.
pub fn serve(listener: &TcpListener, folder: &Path) -> Result<()> {
    loop {
        // Ignore connections that fail before they are accepted.
        if let Ok((stream, _)) = listener.accept() {
            let folder = folder.to_path_buf();
            thread::spawn(move || handle_request(&stream, &folder));
        }
    }
}

/// Answers one request. An error ends the connection.
fn handle_request(mut stream: &TcpStream, folder: &Path) -> Option<()> {
    stream.set_read_timeout(Some(IO_TIMEOUT)).ok()?;
    stream.set_write_timeout(Some(IO_TIMEOUT)).ok()?;
    let mut lines = BufReader::new(stream.take(MAX_REQUEST_BYTES)).lines();
    let request_line = lines.next()?.ok()?;
    // Read the remaining headers, because closing a socket with unread data resets the connection.
    lines.by_ref().map_while(Result::ok).find(String::is_empty)?;

    let mut parts = request_line.split(' ');
    let method = parts.next()?;
    let target = parts.next()?;
    let file = locate(folder, target);
    let (status, content_type, body) = match (method, file.and_then(|file| load(&file))) {
        ("GET" | "HEAD", Some((content_type, body))) => ("200 OK", content_type, body),
        ("GET" | "HEAD", None) => ("404 Not Found", PLAIN_TEXT, b"not found\n".to_vec()),
        _ => ("405 Method Not Allowed", PLAIN_TEXT, b"GET only\n".to_vec()),
    };
    let length = body.len();
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\nContent-Length: {length}\r\n\
         Cache-Control: no-store\r\nAccess-Control-Allow-Origin: *\r\n\
         X-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n"
    )
    .ok()?;
    if method != "HEAD" {
        stream.write_all(&body).ok()?;
    }
    stream.flush().ok()
}

/// Maps a request target to a file in `folder`. Returns `None` if the path could escape the folder.
fn locate(folder: &Path, target: &str) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?;
    let relative = Path::new(path.strip_prefix('/')?);
    if !relative.components().all(|part| matches!(part, Component::Normal(_))) {
        return None;
    }
    let file = folder.join(relative);
    Some(if file.is_dir() { file.join("index.html") } else { file })
}

/// Returns the content type and the contents of a file.
fn load(file: &Path) -> Option<(&'static str, Vec<u8>)> {
    Some((content_type_of(file), fs::read(file).ok()?))
}

const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

fn content_type_of(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("ico") => "image/x-icon",
        Some("woff2") => "font/woff2",
        Some("txt" | "md") => PLAIN_TEXT,
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_never_leaves_the_folder() {
        let folder = Path::new("/nowhere");
        for target in ["/../secret", "/a/../../secret", "//etc/passwd", "secret"] {
            assert_eq!(locate(folder, target), None, "{target}");
        }
        assert_eq!(locate(folder, "/a/b.js?x=/../y"), Some("/nowhere/a/b.js".into()));
    }
}
