//! The real program, and sockets to it.
#![allow(dead_code, unreachable_pub)]

pub mod guest;
pub mod port;
pub mod postgres;
pub mod redis;

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use futures_util::StreamExt as _;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::client::IntoClientRequest as _;
use tokio_tungstenite::tungstenite::{Error, Message};
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async_with_config};

pub type Socket = WebSocketStream<MaybeTlsStream<TcpStream>>;

pub struct Relay {
    process: Child,
    pub address: String,
}

impl Relay {
    pub fn start(args: &[&str]) -> Self {
        let mut process = Command::new(env!("CARGO_BIN_EXE_conflux-relay"))
            .args(["--port", "0"])
            .args(args)
            .stdout(Stdio::piped())
            .stderr(if std::env::var_os("CONFLUX_LOG").is_some() {
                Stdio::inherit()
            } else {
                Stdio::null()
            })
            .spawn()
            .expect("the relay starts");
        let mut line = String::new();
        let out = process.stdout.take().expect("its output");
        BufReader::new(out).read_line(&mut line).expect("it says where it listens");
        let address = line.split("http://").nth(1).and_then(|rest| rest.split('/').next());
        Self { address: address.expect("an address").into(), process }
    }

    /// The number of its process.
    pub fn id(&self) -> u32 {
        self.process.id()
    }

    pub async fn join(&self, room: &str, id: &str) -> Socket {
        self.try_join(&format!("room={room}&id={id}"), None).await.expect("it lets us in")
    }

    pub async fn try_join(&self, query: &str, origin: Option<&str>) -> Result<Socket, Error> {
        self.try_join_with(query, origin.map(|origin| ("origin", origin))).await
    }

    /// Connects with another header.
    pub async fn try_join_with(
        &self,
        query: &str,
        header: Option<(&'static str, &str)>,
    ) -> Result<Socket, Error> {
        let url = format!("ws://{}/ws?{query}&notices=1", self.address);
        let mut request = url.into_client_request().expect("a request");
        if let Some((name, value)) = header {
            request.headers_mut().insert(name, value.parse().expect("a header"));
        }
        // As browsers do, send each message at once.
        let connected = connect_async_with_config(request, None, true).await;
        connected.map(|(socket, _)| socket)
    }

    /// The answer to a request for a page.
    pub async fn get(&self, path: &str) -> String {
        self.get_from(path, "http://relay").await
    }

    /// The same for a page of this origin.
    pub async fn get_from(&self, path: &str, origin: &str) -> String {
        let mut socket = TcpStream::connect(&self.address).await.expect("a connection");
        let request = format!(
            "GET {path} HTTP/1.1\r\nHost: relay\r\nOrigin: {origin}\r\nConnection: close\r\n\r\n"
        );
        socket.write_all(request.as_bytes()).await.expect("sent");
        let mut answer = String::new();
        socket.read_to_string(&mut answer).await.expect("an answer");
        answer
    }

    #[cfg(unix)]
    pub fn terminate(&mut self) -> std::process::ExitStatus {
        let pid = self.process.id().to_string();
        let killed = Command::new("kill").args(["-TERM", &pid]).status().expect("kill");
        assert!(killed.success());
        self.process.wait().expect("it ends")
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        // Fails if the process has already ended.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// The next frame, or the close code and reason; the code is 0 if the socket ended without them.
pub async fn next(socket: &mut Socket) -> Result<Vec<u8>, (u16, String)> {
    let wait = tokio::time::timeout(Duration::from_secs(20), async {
        let (mut frame, mut pieces) = (Vec::new(), 1);
        loop {
            match socket.next().await {
                Some(Ok(Message::Binary(bytes))) => {
                    frame.extend_from_slice(&bytes);
                    pieces -= 1;
                    if pieces == 0 {
                        return Ok(frame);
                    }
                }
                Some(Ok(Message::Text(text))) => {
                    let notice: serde_json::Value = serde_json::from_str(&text).expect("a notice");
                    pieces = notice["pieces"].as_u64().unwrap_or(pieces);
                }
                Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                end => return Err(close_reason(end)),
            }
        }
    });
    wait.await.expect("the relay answers")
}

/// The close code and reason; the code is 0 if the socket ended without them.
pub fn close_reason(end: Option<Result<Message, Error>>) -> (u16, String) {
    match end {
        Some(Ok(Message::Close(Some(close)))) => (close.code.into(), close.reason.to_string()),
        other => (0, format!("{other:?}")),
    }
}
