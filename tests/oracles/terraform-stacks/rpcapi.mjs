// A client of `terraform rpcapi`, the gRPC server that holds Terraform's runtime for Stacks. It listens on a Unix socket.
// Requests and responses are written and read by their field numbers, which are in Terraform's `stacks.proto`.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { Client, credentials } from "@grpc/grpc-js";
import { removeDirectory, temporaryDirectory } from "../../support/directories.mjs";

/** The server starts only with this value, which shows that a program has called it. */
const cookie = "fba0991c9bcd453982f0d88e2da95940";

/** These save most of the processor time that small Stacks take. */
const quickGo = { GOGC: "800", GOMAXPROCS: "1" };

export async function startRpcApi(executable, goSettings = quickGo) {
  const directory = temporaryDirectory();
  const env = {
    HOME: directory,
    PLUGIN_UNIX_SOCKET_DIR: directory,
    CHECKPOINT_DISABLE: "1",
    TERRAFORM_RPCAPI_COOKIE: cookie,
    ...goSettings,
  };
  const server = spawn(executable, ["rpcapi"], {
    cwd: directory,
    env,
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(server, "exit");
  const [greeting] = await Promise.race([once(createInterface(server.stdout), "line"), exited]);
  const socket = String(greeting).split("|")[3];
  if (socket === undefined) throw new Error(`${executable} rpcapi has not started. It needs Terraform 1.15.`);
  const client = new Client(`unix:${socket}`, credentials.createInsecure(), { "grpc.enable_http_proxy": 0 });

  /** Sends `requests` to a method such as `Stacks.OpenState`, and resolves to all responses. */
  function call(name, requests) {
    const [service, method] = name.split(".");
    const path = `/terraform1.${service.toLowerCase()}.${service}/${method}`;
    const stream = client.makeBidiStreamRequest(path, encode, (bytes) => new Message(bytes));
    for (const request of [requests].flat()) stream.write(request);
    stream.end();
    return stream.toArray();
  }

  await call("Setup.Handshake", { 1: {} });
  return {
    call,
    /** For a method that answers with the handle of what it has opened. */
    open: async (name, requests) => (await call(name, requests))[0].first(1),
    async [Symbol.asyncDispose]() {
      client.close();
      server.kill("SIGKILL");
      await exited;
      removeDirectory(directory);
    },
  };
}

function encode(fields) {
  const writer = new BinaryWriter();
  for (const [name, value] of Object.entries(fields)) {
    const number = Number(name);
    if (typeof value === "number") writer.tag(number, WireType.Varint).int64(value);
    else if (typeof value === "string") writer.tag(number, WireType.LengthDelimited).string(value);
    else writer.tag(number, WireType.LengthDelimited).bytes(value instanceof Uint8Array ? value : encode(value));
  }
  return Buffer.from(writer.finish());
}

/** A message whose fields are found by a path of field numbers. */
class Message {
  constructor(bytes) {
    this.bytes = bytes;
  }

  /** Numbers, or messages. A string is the `text` of a message. */
  all(number, ...further) {
    const found = [];
    const reader = new BinaryReader(this.bytes);
    while (reader.pos < reader.len) {
      const [field, wireType] = reader.tag();
      if (field !== number) reader.skip(wireType, field);
      else found.push(wireType === WireType.Varint ? Number(reader.int64()) : new Message(reader.bytes()));
    }
    return further.length === 0 ? found : found.flatMap((inner) => inner.all(...further));
  }

  first(...path) {
    return this.all(...path)[0];
  }

  get text() {
    return new TextDecoder().decode(this.bytes);
  }
}
