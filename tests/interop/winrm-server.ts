import { createHmac, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { text } from "node:stream/consumers";
import { parseXml } from "@rgrove/parse-xml";
import { onTestFinished } from "vitest";

const shellUri = "http://schemas.microsoft.com/wbem/wsman/1/windows/shell";

export interface ServerOptions {
  readonly ntlm?: boolean;
  readonly tls?: { readonly cert: string; readonly key: string };
}

/**
 * A WS-Management listener for `Administrator` with the password `Password`. It imitates the few commands that uploads
 * use, and runs scripts that consist of `echo TEXT`, `exit CODE`, `idle` (a poll times out), `fault` and `hang`.
 */
export class WinrmServer {
  /** Contents as Latin-1, by path with backslashes. */
  readonly files = new Map<string, string>();
  readonly shells = new Set<string>();
  /** The remaining script lines of each command that has not been terminated. */
  readonly commands = new Map<string, string[]>();
  readonly #authenticated = new WeakSet<Socket>();

  /** Resolves to the port. The server ends with the test. */
  async listen({ ntlm, tls }: ServerOptions = {}): Promise<number> {
    const server = tls === undefined ? createServer() : createTlsServer(tls);
    server.on("request", (request, response) => void this.#handle(request, response, ntlm === true));
    onTestFinished(() => server.close().closeAllConnections());
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  }

  async #handle(request: IncomingMessage, response: ServerResponse, ntlm: boolean): Promise<void> {
    const envelope = await text(request);
    const challenge = ntlm ? this.#ntlmChallenge(request) : basicChallenge(request);
    if (challenge !== undefined) return void response.writeHead(401, { "WWW-Authenticate": challenge }).end();
    parseXml(envelope);
    const body = this.#answer(envelope);
    if (body === undefined) return;
    response.writeHead(body.startsWith("<s:Fault") ? 500 : 200, {
      "Content-Type": "application/soap+xml;charset=UTF-8",
    });
    response.end(
      `<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope" xmlns:w="http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd" xmlns:rsp="${shellUri}"><s:Body>${body}</s:Body></s:Envelope>`,
    );
  }

  #ntlmChallenge({ headers: { authorization = "" }, socket }: IncomingMessage): string | undefined {
    const message = Buffer.from(authorization.replace("Negotiate ", ""), "base64");
    // The nonce ties the handshake to one connection.
    const nonce = Buffer.from(String(socket.remotePort).padStart(8));
    if (message[8] === 1) return `Negotiate ${challengeMessage(nonce).toString("base64")}`;
    if (message[8] === 3 && isValidResponse(message, nonce)) this.#authenticated.add(socket);
    return this.#authenticated.has(socket) ? undefined : "Negotiate";
  }

  #answer(envelope: string): string | undefined {
    const element = (name: string) =>
      parseXml(new RegExp(`<${name}[ >].*?</${name}>`, "s").exec(envelope)?.[0] ?? "<none/>").text;
    const action = element("a:Action").split("/").at(-1);
    const commandId = /CommandId="(.*?)"/.exec(envelope)?.[1] ?? "";
    const id = randomUUID();
    if (element("w:ResourceURI") !== `${shellUri}/cmd`) return fault("DestinationUnreachable", "No such resource.");
    if (action !== "Create" && !this.shells.has(element("w:Selector")))
      return fault("InvalidSelectors", "No such shell.");
    switch (action) {
      case "Create":
        this.shells.add(id);
        return `<w:Selector Name="ShellId">${id}</w:Selector>`;
      case "Command":
        this.commands.set(id, this.#start(element("rsp:Command")));
        return `<rsp:CommandId>${id}</rsp:CommandId>`;
      case "Receive":
        return step(this.commands.get(commandId)?.shift() || "exit 0");
      case "Signal":
        this.commands.delete(commandId);
        return "";
      case "Delete":
        this.shells.delete(element("w:Selector"));
        return "";
      default:
        return "";
    }
  }

  #start(command: string): string[] {
    if (command.length > 8191) return ["exit 1"];
    const [, line, file] = /^echo (\S+) >> "%TEMP%\\(.*)"$/.exec(command) ?? [];
    if (line !== undefined && file !== undefined) {
      this.files.set(file, (this.files.get(file) ?? "") + atob(line));
      return [];
    }
    const encoded = /^powershell.* -EncodedCommand (\S+)$/.exec(command)?.[1];
    if (encoded !== undefined) return this.#decodeUpload(Buffer.from(encoded, "base64").toString("utf16le"));
    return this.files.get(command.replaceAll("/", "\\"))?.split("\n") ?? ["exit 9009"];
  }

  /** The PowerShell script is not run: only the names of its two files are read from it. */
  #decodeUpload(script: string): string[] {
    const temporary = /[\w-]+\.tmp/.exec(script)?.[0] ?? "";
    const target = /"'?([A-Z]:\\.*?)'?"/.exec(script)?.[1];
    if (target?.startsWith("Z:")) return ["echo No such drive.", "exit 1"];
    if (target !== undefined) this.files.set(target, this.files.get(temporary) ?? "");
    this.files.delete(temporary);
    return [];
  }
}

function step(line: string): string | undefined {
  if (line === "hang") return undefined;
  if (line === "idle") return fault("TimedOut", "Not completed within the time specified in OperationTimeout.");
  if (line === "fault") return fault("InternalError", "The service is shutting down.");
  const argument = line.slice(5);
  return line.startsWith("echo ")
    ? `<rsp:Stream Name="stdout">${btoa(`${argument}\r\n`)}</rsp:Stream>`
    : `<rsp:CommandState State="${shellUri}/CommandState/Done"><rsp:ExitCode>${argument}</rsp:ExitCode></rsp:CommandState>`;
}

function fault(code: string, reason: string): string {
  return `<s:Fault><s:Code><s:Subcode><s:Value>w:${code}</s:Value></s:Subcode></s:Code><s:Reason><s:Text>${reason}</s:Text></s:Reason></s:Fault>`;
}

function basicChallenge({ headers }: IncomingMessage): string | undefined {
  return headers.authorization === `Basic ${btoa("Administrator:Password")}` ? undefined : 'Basic realm="WSMAN"';
}

/** With no target name, and target information that has only a timestamp. */
function challengeMessage(nonce: Buffer): Buffer {
  const header = "4e544c4d53535000 02000000 0000000030000000 058288a0";
  const rest = "0000000000000000 1000100030000000 07000800 0090d336b734c301 00000000";
  return Buffer.from(`${header}${nonce.toString("hex")}${rest}`.replaceAll(" ", ""), "hex");
}

const passwordHash = Buffer.from("a4f49c406510bdcab6824ee7c30fd852", "hex");

function isValidResponse(message: Buffer, nonce: Buffer): boolean {
  const field = (at: number) => message.subarray(message.readUInt32LE(at + 4)).subarray(0, message.readUInt16LE(at));
  const [response, domain, user] = [field(20), field(28), field(36)];
  const key = createHmac("md5", passwordHash).update("ADMINISTRATOR", "utf16le").update(domain).digest();
  const proof = createHmac("md5", key).update(nonce).update(response.subarray(16)).digest();
  return user.toString("utf16le") === "Administrator" && proof.equals(response.subarray(0, 16));
}
