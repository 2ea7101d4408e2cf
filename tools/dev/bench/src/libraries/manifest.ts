import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';

/** An example and its `library.json`, whose fields examples/consensus-libraries/README.md describes. */
export interface Library {
  /** The name of its directory. */
  readonly id: string;
  readonly directory: string;
  readonly name: string;
  readonly version: string;
  readonly language: string;
  readonly requires: readonly string[];
  readonly build: string;
  readonly source: string;
  readonly buildSeeded?: string | undefined;
  readonly run: string;
  readonly seeds: number;
  readonly exactlyOnce: boolean;
  readonly patch: readonly Edit[];
  readonly scenarios: readonly Scenario[];
  readonly bugs: readonly Bug[];
}

export interface Scenario {
  readonly name: string;
  readonly seeds?: number | undefined;
  readonly exercises: readonly string[];
  readonly conditions: string;
  readonly patched: boolean;
  readonly knownBug?: KnownBug | undefined;
}

export interface KnownBug {
  readonly description: string;
  readonly reports: readonly string[];
  readonly intermittent?: boolean | undefined;
}

export interface Bug {
  readonly name: string;
  readonly description: string;
  readonly scenario: string;
  readonly seeds?: number | undefined;
  readonly edits: readonly Edit[];
  readonly missed?: string | undefined;
}

export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const examples = fileURLToPath(new URL('../../../../../examples/consensus-libraries', import.meta.url));

const text = z.string().min(1);
const seeds = z.int().positive();

const edit = z.strictObject({ file: text, find: text, replace: z.string() });

const knownBug = z.strictObject({
  description: text,
  reports: z.array(z.url()),
  intermittent: z.boolean().optional(),
});

const scenario = z.strictObject({
  name: text,
  seeds: seeds.optional(),
  exercises: z.array(text).default([]),
  conditions: text,
  patched: z.boolean().default(false),
  knownBug: knownBug.optional(),
});

const bug = z.strictObject({
  name: text,
  description: text,
  scenario: text,
  seeds: seeds.optional(),
  edits: z.array(edit).default([]),
  missed: text.optional(),
});

const manifest = z.strictObject({
  name: text,
  version: text,
  language: text,
  pinnedIn: text,
  requires: z.array(text),
  build: text,
  source: text,
  buildSeeded: text.optional(),
  run: text,
  seeds,
  exactlyOnce: z.boolean().default(false),
  patch: z.array(edit).default([]),
  scenarios: z.array(scenario).min(1),
  bugs: z.array(bug).default([]),
});

/** A scenario may be listed twice, with and without the patch. */
export const labelOf = ({ name, patched }: Scenario): string => (patched ? `${name}-patched` : name);

export const libraryIds = (): string[] =>
  readdirSync(examples)
    .filter((id) => existsSync(join(examples, id, 'library.json')))
    .toSorted();

/** @throws Error if the manifest is invalid, or states a version that the example does not pin */
export function readLibrary(id: string): Library {
  const directory = join(examples, id);
  const file = join(directory, 'library.json');
  const { data, error } = manifest.safeParse(JSON.parse(readFileSync(file, 'utf8')));
  if (data === undefined) throw new Error(`${file}:\n${z.prettifyError(error)}`);
  if (!readFileSync(join(directory, data.pinnedIn), 'utf8').includes(data.version))
    throw new Error(`${file}: ${data.pinnedIn} does not pin version ${data.version}`);
  return { ...data, id, directory };
}
