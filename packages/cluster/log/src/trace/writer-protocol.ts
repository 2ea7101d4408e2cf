// The protocol between a member and its trace writer process. Both directions are lines of text.

/** A line from the member that starts with this character is a `Command`. Any other line is an event. */
export const commandPrefix = '#';

export type Command =
  /** The events that follow belong to this configuration. */
  | { readonly type: 'use'; readonly configuration: number }
  /** Starts a segment. After a failure, the writer ignores a configuration until `resume`, whose header records the gap. */
  | { readonly type: 'open' | 'resume'; readonly configuration: number; readonly header: string }
  | { readonly type: 'close'; readonly configuration: number }
  /** Requests a `pong` once everything before it is written. */
  | { readonly type: 'ping' };

export type Reply =
  /** For each configuration with segments, an upper bound on the member's own clock entry in them. */
  | { readonly type: 'ready'; readonly clocks: Readonly<Record<number, number>> }
  | { readonly type: 'failed'; readonly configuration: number; readonly error: string }
  | { readonly type: 'resumed'; readonly configuration: number }
  | { readonly type: 'pong' };

export function encodeCommand(command: Command): string {
  return `${commandPrefix}${JSON.stringify(command)}\n`;
}
