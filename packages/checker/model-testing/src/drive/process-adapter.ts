import { InputError, type Json } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import type { Adapter } from './adapter.js';
import {
  type LineProtocolClient,
  type ProcessAdapterOptions,
  startLineProtocol,
  truncate,
} from './line-protocol.js';

/** An adapter for an implementation that runs in a child process. */
export interface ProcessAdapter extends Adapter {
  /** Stops the process. */
  close(): Promise<void>;
}

/** The `snapshot` methods of `processAdapter`. They exist only on request, so their purpose is known. */
export const processSnapshots: WeakSet<object> = new WeakSet();

/**
 * Creates an adapter for an implementation in any language. It exchanges one JSON object per line over the process's
 * standard input and output (requests on the left, responses on the right):
 *
 *     {"reset":{…}}                                          {"ok":true}
 *     {"step":"Phase1b","params":{"a":"a1"},"expected":{…}}  {"ok":true}, or {"ok":false} to reject
 *     {"observe":true}                                       {"state":{…}}
 *     {"snapshot":true}                                      {"snapshot":…}, only with the option `snapshot`
 *
 * Values are encoded as in traces (docs/reference/trace-format.md). A step without `expected` must be rejected. Any response may
 * be `{"error":"…"}`. If the process exits or times out, the current step fails and the next `reset` starts a new
 * process.
 *
 * @throws InputError from any method, if the command cannot be started or violates this protocol
 */
export function processAdapter(
  command: string,
  args: readonly string[] = [],
  options: ProcessAdapterOptions = {},
): ProcessAdapter {
  checkOptions(options, { timeout: 'number', cwd: 'path', snapshot: 'boolean' }, 'processAdapter');
  let client: LineProtocolClient | undefined;
  let hasResponded = false;
  let inFlight = 0;
  const send = async (request: Json): Promise<{ readonly [field: string]: Json }> => {
    client ??= startLineProtocol(command, args, options);
    inFlight += 1;
    const response = await client.request(request).finally(() => (inFlight -= 1));
    hasResponded = true;
    if (!isRecord(response)) throw unexpected(request, response, 'an object');
    const { error } = response;
    if (error !== undefined) throw new Error(typeof error === 'string' ? error : JSON.stringify(error));
    return response;
  };
  const unexpected = (request: Json, response: Json, expectedForm: string): InputError => {
    const message = `${command} replied to ${truncate(JSON.stringify(request))} with ${truncate(JSON.stringify(response))}; expected ${expectedForm}.`;
    return new InputError('process', message);
  };
  const snapshot = async (): Promise<Json> => {
    const request = { snapshot: true };
    const response = await send(request);
    if (response['snapshot'] === undefined) throw unexpected(request, response, '{"snapshot":…}');
    return response['snapshot'];
  };
  processSnapshots.add(snapshot);
  return {
    ...(options.snapshot === true && { snapshot }),
    async reset(initial) {
      // The caller has given up on a request, whose late response or timeout would be taken for this one's.
      if (inFlight > 0) await client?.close();
      if (client?.hasEnded === true && hasResponded) client = undefined;
      const request = { reset: initial as Json };
      const response = await send(request);
      if (response['ok'] !== true) throw unexpected(request, response, '{"ok":true}');
    },
    async step(action, params, expected) {
      const request = {
        step: action,
        params,
        ...(expected === undefined ? {} : { expected: expected as Json }),
      };
      const response = await send(request);
      const { ok } = response;
      if (typeof ok !== 'boolean')
        throw unexpected(request, response, '{"ok":true}, or {"ok":false} to reject the step');
      return ok;
    },
    async observe() {
      const request = { observe: true };
      const response = await send(request);
      const { state } = response;
      if (!isRecord(state)) throw unexpected(request, response, '{"state":{…}}');
      return state;
    },
    async close() {
      await client?.close();
    },
  };
}

function isRecord(value: Json | undefined): value is { readonly [field: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
