import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { type ValidateTracesOptions, type ValidateTracesResult, validateTraces } from '../src/index.js';

const room = String.raw`---- MODULE Room ----
VARIABLE inside
Init == inside = {}
Enter(p) == inside = {} /\ inside' = {p}
Leave(p) == p \in inside /\ inside' = {}
Next == \E p \in {"a", "b"} : Enter(p) \/ Leave(p)
====`;

export interface RoomOptions extends ValidateTracesOptions {
  /** The text of another module named Room. */
  readonly module?: string;
  /** Further sections of the cfg file. */
  readonly sections?: string;
  readonly mapping?: object;
}

/** Validates files, each given by its lines, against a room that holds one person. */
export function validateRoom(
  files: Readonly<Record<string, readonly object[]>>,
  { module = room, sections = '', mapping, ...options }: RoomOptions = {},
): Promise<ValidateTracesResult> {
  const directory = temporaryDir();
  const write = (name: string, text: string): string => {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  };
  write('Room.cfg', `INIT Init NEXT Next ${sections}`);
  const paths = Object.entries(files).map(([name, lines]) =>
    write(`${name}.ndjson`, lines.map((line) => `${JSON.stringify(line)}\n`).join('')),
  );
  const map = mapping && write('map.json', JSON.stringify({ map: 1, spec: 'Room', ...mapping }));
  return validateTraces(paths, {
    spec: write('Room.tla', module),
    map,
    ...options,
  });
}
