import {
  type handleBidiStreamingCall,
  type handleServerStreamingCall,
  type handleUnaryCall,
  Server,
  ServerCredentials,
  type ServiceDefinition,
  status,
} from "@grpc/grpc-js";
import { messageOf } from "@landform/diagnostics";
import type { RpcHandler, RpcServer, RpcServices, RpcStreamHandler, ServerTls } from "./rpc-server.js";

const options = { "grpc.max_receive_message_length": -1, "grpc.max_send_message_length": -1 };

/** Listen at `address`, such as `unix:/tmp/plugin` or `127.0.0.1:0`, and say at which port. Rejects where it can't. */
export async function startGrpcServer(
  address: string,
  services: RpcServices,
  tls: ServerTls | undefined,
): Promise<{ readonly server: RpcServer; readonly port: number }> {
  const server = new Server(options);
  const calls = [...services.calls].map(([path, handler]) =>
    typeof handler === "function"
      ? ([path, definitionOf(path, "none"), answering(handler)] as const)
      : ([path, definitionOf(path, "responses"), streaming(handler)] as const),
  );
  const streams = services.idleStreams.map((path) => [path, definitionOf(path, "both"), untilEnded] as const);
  const methods = [...calls, ...streams];
  const definition: ServiceDefinition = Object.fromEntries(methods.map(([path, method]) => [path, method]));
  server.addService(definition, Object.fromEntries(methods.map(([path, , handle]) => [path, handle])));
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync(address, credentialsOf(tls), (error, bound) => (error === null ? resolve(bound) : reject(error)));
  });
  return { port, server: { stop: () => stop(server) } };
}

/** Streams that the other side leaves open do not keep us. */
const patienceMs = 500;

function stop(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.tryShutdown(() => resolve());
    setTimeout(() => {
      server.forceShutdown();
      resolve();
    }, patienceMs).unref();
  });
}

function credentialsOf(tls: ServerTls | undefined): ServerCredentials {
  if (tls === undefined) return ServerCredentials.createInsecure();
  const own = { cert_chain: Buffer.from(tls.certificate), private_key: Buffer.from(tls.key) };
  return ServerCredentials.createSsl(Buffer.from(tls.clientCertificate), [own], true);
}

function definitionOf(path: string, streams: "none" | "responses" | "both") {
  return {
    path,
    requestStream: streams === "both",
    responseStream: streams !== "none",
    requestSerialize: asBuffer,
    requestDeserialize: unchanged,
    responseSerialize: asBuffer,
    responseDeserialize: unchanged,
  };
}

function answering(handler: RpcHandler): handleUnaryCall<Buffer, Uint8Array> {
  return ({ request }, respond) => {
    handler(request).then(
      (reply) => respond(null, reply),
      (error: unknown) => respond({ code: status.UNKNOWN, details: messageOf(error) }),
    );
  };
}

function streaming({ stream }: RpcStreamHandler): handleServerStreamingCall<Buffer, Uint8Array> {
  return (call) => {
    const send = async () => {
      for await (const reply of stream(call.request)) {
        if (call.cancelled) return;
        call.write(reply);
      }
    };
    send().then(
      () => call.end(),
      (error: unknown) => call.emit("error", { code: status.UNKNOWN, details: messageOf(error) }),
    );
  };
}

const untilEnded: handleBidiStreamingCall<Buffer, Uint8Array> = (call) => {
  call.on("data", () => {});
  call.on("end", () => call.end());
};

/** The library writes buffers only. */
function asBuffer(reply: Uint8Array): Buffer {
  return Buffer.from(reply.buffer, reply.byteOffset, reply.byteLength);
}

function unchanged(request: Buffer): Buffer {
  return request;
}
