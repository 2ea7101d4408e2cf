import { encodeData } from '../src/protocol/data.js';
import { encodeEntry } from '../src/protocol/entry.js';
import type { StateMachine } from '../src/state/application.js';

/** An application that appends each command to a list of strings, and returns the list's length. */
export function listApplication(overrides: Partial<StateMachine<string>> = {}): StateMachine<string> {
  let texts: string[] = [];
  return {
    apply: (text) => texts.push(text),
    query: () => texts.join(' '),
    snapshot: () => [JSON.stringify(texts)],
    async restore(chunks) {
      const all: Uint8Array[] = [];
      for await (const chunk of chunks) all.push(chunk);
      texts = JSON.parse(Buffer.concat(all).toString()) as string[];
    },
    ...overrides,
  };
}

export function commandEntry(
  session: number,
  sequence: number,
  command: unknown,
  ackedSequence = 0,
): Uint8Array {
  return encodeEntry({ type: 'run', session, sequence, ackedSequence, command: encodeData(command) });
}
