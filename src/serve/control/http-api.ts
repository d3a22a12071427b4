import type { IncomingMessage, ServerResponse } from 'node:http';
import { describeJsonSyntaxError } from '../../scenario/format/json-syntax-error.ts';
import { isObject, object, parseWith } from '../../scenario/format/schema.ts';
import { ClusterError, type Cluster, type ClusterDescription } from '../run/api.ts';
import { API_PATH, callMethod, fieldsOf, METHOD_NAMES, METHODS, type MethodName } from '../run/methods.ts';
import type { Rejection } from './access.ts';

const MAX_BODY_BYTES = 64 * 1024;

type Reply = Rejection | { readonly status: 200; readonly result: unknown };

/** Calls the method that an authorized request names, and responds with its result or error. */
export async function serveApiRequest(
  cluster: Cluster,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  try {
    sendReply(response, await replyTo(cluster, request));
  } catch (error) {
    sendReply(response, { status: error instanceof ClusterError ? 400 : 500, reason: (error as Error).message });
  }
}

export function sendReply(response: ServerResponse, reply: Reply): void {
  const body = JSON.stringify(
    reply.status === 200 ? { result: withBase64(reply.result ?? null) } : { error: reply.reason },
  );
  response.writeHead(reply.status, { 'Content-Type': 'application/json', Allow: 'POST' }).end(`${body}\n`);
}

async function replyTo(cluster: Cluster, request: IncomingMessage): Promise<Reply> {
  const name = METHOD_NAMES.find((one) => request.url === API_PATH + one);
  if (name === undefined)
    return { status: 404, reason: `There is no such method. The methods are ${METHOD_NAMES.join(', ')}.` };
  if (request.method !== 'POST') return { status: 405, reason: 'Use POST, with the arguments as a JSON object.' };
  const body = await readBody(request);
  if (body === null) return { status: 413, reason: `The body exceeds the limit of ${MAX_BODY_BYTES} bytes.` };
  return { status: 200, result: await callMethod(cluster, name, argumentsOf(name, parseJson(body))) };
}

/** Resolves to null as soon as the body is too large, and discards the rest. */
function readBody(request: IncomingMessage): Promise<Buffer | null> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  return new Promise((resolve, reject) => {
    request.on('data', (chunk: Buffer) => {
      sizeBytes += chunk.length;
      if (sizeBytes > MAX_BODY_BYTES) resolve(null);
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(Buffer.concat(chunks)));
    request.on('error', reject);
  });
}

function parseJson(body: Buffer): unknown {
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(body) || '{}');
  } catch {
    throw new ClusterError(`The body is not valid JSON: ${describeJsonSyntaxError(String(body))}`);
  }
}

/** Validates the fields of a request, and arranges them as the library's arguments. */
function argumentsOf(name: MethodName, body: unknown): unknown[] {
  const parsed = parseWith(object(fieldsOf(METHODS[name])), body);
  if (!parsed.ok) throw new ClusterError(`${parsed.path || 'body'}: ${parsed.reason}`);
  const values: Readonly<Record<string, unknown>> = parsed.value;
  const { positional = {}, subject, options } = METHODS[name];
  const objects = [subject, options].filter((fields) => fields !== undefined);
  return [
    ...Object.keys(positional).map((field) => (field === 'condition' ? conditionOf(values[field]) : values[field])),
    ...objects.map((fields) => Object.fromEntries(Object.entries(values).filter(([field]) => field in fields))),
  ];
}

function conditionOf(pattern: unknown): (description: ClusterDescription) => ClusterDescription | false {
  const condition = (description: ClusterDescription): ClusterDescription | false =>
    contains(description, pattern) && description;
  return Object.assign(condition, { toString: () => JSON.stringify(pattern) });
}

/** Returns whether a value has the pattern's fields and, in any order, its items. An empty list matches only itself. */
function contains(value: unknown, pattern: unknown): boolean {
  if (typeof value !== 'object' || value === null) return value === pattern;
  if (Array.isArray(pattern))
    return (
      Array.isArray(value) &&
      (pattern.length > 0 || value.length === 0) &&
      pattern.every((wanted) => value.some((item) => contains(item, wanted)))
    );
  return (
    isObject(pattern) &&
    Object.entries(pattern).every(([field, wanted]) => {
      if (!Object.hasOwn(value, field) && !Array.isArray(value))
        throw new ClusterError(`condition: unknown field ${field}; expected one of ${Object.keys(value).join(', ')}`);
      return contains(Reflect.get(value, field), wanted);
    })
  );
}

function withBase64(value: unknown): unknown {
  if (Buffer.isBuffer(value)) return value.toString('base64');
  if (Array.isArray(value)) return value.map(withBase64);
  return isObject(value)
    ? Object.fromEntries(Object.entries(value).map(([field, inner]) => [field, withBase64(inner)]))
    : value;
}
