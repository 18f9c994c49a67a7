"""A reverse proxy before a node, which can lose a request or change a reply."""

import http.client
import http.server
import threading


class Forwarding(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.server.loses(self.command, self.path):
            return
        node = http.client.HTTPConnection("127.0.0.1", self.server.node_port)
        node.request(self.command, self.path, body or None, {**self.headers, "Accept-Encoding": "identity"})
        reply = node.getresponse()
        content = self.server.change(self.path, reply.read())
        self.send_response_only(reply.status)
        for name, value in reply.getheaders():
            if name.lower() not in ("connection", "content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_GET


class Proxy(http.server.ThreadingHTTPServer):
    request_queue_size = 128  # several gateways connect at once

    def __init__(self, port, node_port, loses=lambda method, path: False, change=lambda path, content: content):
        super().__init__(("127.0.0.1", port), Forwarding)
        self.url = f"http://127.0.0.1:{port}"
        self.node_port, self.loses, self.change = node_port, loses, change
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        """A client or the node has stopped."""
