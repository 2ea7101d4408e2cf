import type { ActionTexts } from './code-view.js';
import type { GivenFile, JudgedLog, ModelSource } from './page-types.js';

/** Models that people can choose from. */
export interface OfferedGroup {
  readonly group: string;
  readonly models: readonly { readonly root: string; readonly title: string; readonly about?: string }[];
}

/** Files that the page brings along. */
export interface BundledFiles {
  /** The specifications and their cfg files, by their names. */
  readonly specs: { readonly [file: string]: string };
  readonly offered: readonly OfferedGroup[];
  readonly actions: readonly ActionTexts[];
  /** The log that is shown first. */
  readonly log: GivenFile;
  readonly judged: JudgedLog;
}

/** The models that come with the page. */
export class Bundled {
  readonly #files: BundledFiles;

  constructor(files: BundledFiles) {
    this.#files = files;
  }

  get offered(): readonly OfferedGroup[] {
    return this.#files.offered;
  }

  /** The title of a model, and a sentence on it; of somebody's own, its name. */
  titled(root: string): OfferedGroup['models'][number] {
    const known = this.offered.flatMap(({ models }) => models).find((one) => one.root === root);
    return known ?? { root, title: root };
  }

  source(root: string): ModelSource {
    const { specs } = this.#files;
    return { root, files: specs, cfg: specs[`${root}.cfg`] ?? '' };
  }

  get actions(): readonly ActionTexts[] {
    return this.#files.actions;
  }

  /** The first log that people see. */
  get log(): GivenFile {
    return this.#files.log;
  }

  get judged(): JudgedLog {
    return this.#files.judged;
  }

  /** The specification for some files: one of them, or the one that the first line of a log names. */
  sourceOf(files: readonly GivenFile[]): ModelSource {
    const { specs } = this.#files;
    const own = Object.fromEntries(files.map(({ name, text }) => [name, text]));
    const cfg = files.find(({ name }) => name.endsWith('.cfg'));
    const module = files.find(
      ({ name }) => name.endsWith('.tla') && (cfg === undefined || name === cfg.name.replace(/cfg$/, 'tla')),
    );
    if (module !== undefined)
      return { root: module.name.replace(/\.tla$/, ''), files: { ...specs, ...own }, cfg: cfg?.text ?? '' };
    const log = files.find(({ name }) => !/\.(?:tla|cfg)$/.test(name))?.text ?? '';
    const { spec = 'Paxos', model, constants } = headerOf(log);
    if (model !== undefined && `${model}.cfg` in specs) return this.source(model);
    const standing = [`MC${spec}`, 'MCPaxosTiny'].find((name) => `${name}.cfg` in specs) ?? '';
    if (constants === undefined) return this.source(standing);
    const root = 'Logged';
    const text = `---- MODULE ${root} ----\nEXTENDS ${standing}\n====`;
    return {
      root,
      files: { ...specs, [`${root}.tla`]: text },
      cfg: cfgFor(specs[`${standing}.cfg`] ?? '', constants, log),
    };
  }
}

interface Header {
  readonly spec?: string;
  readonly model?: string;
  readonly constants?: { readonly [name: string]: unknown };
}

/** The first line of a log, as far as it names a specification. */
function headerOf(log: string): Header {
  try {
    return JSON.parse(
      log
        .replace(/^\ufeff/, '')
        .trimStart()
        .split('\n', 1)[0] ?? '',
    ) as Header;
  } catch {
    return {};
  }
}

/** The cfg file of a model, with the constants that a log names, and as many ballots as it has. */
function cfgFor(standing: string, constants: NonNullable<Header['constants']>, log: string): string {
  const ballots = [...log.matchAll(/"(?:b|bal)"\s*:\s*(\d{1,4})\b/g)].map(([, ballot]) => Number(ballot));
  const highest = ballots.reduce((one, other) => Math.max(one, other), 1);
  const given = { Ballot: Array.from({ length: highest + 1 }, (_, ballot) => ballot), ...constants };
  return Object.entries(given).reduce(
    (cfg, [name, value]) =>
      cfg.replace(new RegExp(`^(\\s*${name} =) .*`, 'm'), (_, start: string) => `${start} ${textOf(value)}`),
    standing,
  );
}

/** A constant of a log: names are model values, and lists sets. */
function textOf(value: unknown): string {
  if (Array.isArray(value)) return `{${value.map(textOf).join(', ')}}`;
  if (typeof value === 'object' && value !== null && '#set' in value) return textOf(value['#set']);
  return String(value);
}
