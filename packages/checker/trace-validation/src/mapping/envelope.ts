import type { Json } from '@synod/tla';
import type { Message, PartOf } from './partial-lines.js';

export type Fields = { readonly [name: string]: Json };

/** The JSON object in which a logging system wraps a program's message. */
export interface Envelope {
  /** The name in messages of the form "this is not NAME". */
  readonly name: string;
  recognizes(entry: Fields): boolean;
  /** Called once for each recognized entry, in order. Undefined if the entry cannot be part of a longer message. */
  part(entry: Fields): PartOf | undefined;
  /** Returns the record for a message. */
  join(message: Message<Fields>): Fields;
  /** If a record reports that others were lost, says how. */
  gap?(record: Fields): string | undefined;
}

export function isFields(json: unknown): json is Fields {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}
