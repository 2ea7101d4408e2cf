import { relative, resolve } from 'node:path';
import { remarkOn } from '@synod/checklist/internal';
import type { LeftOut } from '../../terminal/left-out.js';
import { defaultCfg, isModule, nameOf } from './find-models.js';
import { filesOf, type Job } from './job.js';
import {
  type CheckRequest,
  distinct,
  type Files,
  type Found,
  type FoundCfg,
  isGiven,
  pathsOf,
  rootOf,
} from './survey.js';

/** A file is `checked` if it has a row, even one that is an error, and `used` if a checked file depends on it. */
export type Fate = 'checked' | 'used' | 'excluded' | 'left out';

export interface Fates {
  readonly files: readonly (Found & { readonly fate: Fate })[];
  readonly leftOut: readonly LeftOut[];
}

/** Fates follow from the jobs, so a file that the plan has forgotten is left out, and listed. */
export function fatesOf(
  { spec, cfg, specCfg, tracesOnly, notForRows }: CheckRequest,
  { modules, cfgs, traces, logs, closures, expectLines, ownCfg }: Files,
  jobs: readonly Job[],
  isOneModel: boolean,
): Fates {
  const closureOf = (roots: readonly (string | undefined)[]): Set<string> =>
    new Set(roots.flatMap((root) => (root ? (closures.get(resolve(root)) ?? resolve(root)) : [])));
  const checked = new Set(jobs.flatMap(filesOf).map((file) => resolve(file)));
  const roots = jobs.flatMap((job) => (job.type === 'model' ? job.model.module : []));
  const used = closureOf([...roots, spec, cfg ?? specCfg ?? (spec && defaultCfg(spec))]);
  const exclusions = [...modules, ...cfgs, ...traces, ...logs].filter(({ isExcluded }) => isExcluded);
  const excluded = closureOf([
    ...pathsOf(exclusions),
    ...cfgs.filter(({ isExcluded }) => isExcluded).map(rootOf),
  ]);
  const fateOf = (path: string): Fate => {
    if (checked.has(path)) return 'checked';
    if (used.has(path)) return 'used';
    return excluded.has(path) ? 'excluded' : 'left out';
  };
  const mayBeModel = (entry: FoundCfg): boolean =>
    isGiven(entry) ||
    entry.isValid ||
    modules.some(({ file }) => nameOf(entry.file).startsWith(nameOf(file)));
  const tracePaths = pathsOf(traces);
  const groups = [
    [distinct(cfgs).filter(mayBeModel), 'not among the arguments. Name the directory to check every model'],
    [modules, 'no model uses this module. Add a cfg file, or pass it to --exclude'],
    [
      [...traces, ...logs.filter(({ file }) => !tracePaths.has(resolve(file)))],
      'no trace header. Check it with --spec or --map, or pass it to --exclude',
    ],
  ] as const;
  const files = groups.flatMap(([entries, reason]) =>
    entries.map((entry) => ({ ...entry, fate: fateOf(resolve(entry.file)), reason })),
  );
  const usersOf = (path: string): readonly string[] =>
    [...closures]
      .filter(([root, closure]) => [defaultCfg(root), ...closure].includes(path))
      .map(([root]) => nameOf(root));
  const leftOut: LeftOut[] = files
    .filter(({ fate }) => fate === 'left out')
    .map((entry) => ({
      // A module alone asks for no check, and neither does a file that the arguments do not hold.
      ...remarkOn(
        { kind: 'cfg', name: entry.file },
        isGiven(entry) && !isModule(entry.file) && entry.hasNoEvents !== true ? 'left-out' : 'unread-files',
        tracesOnly
          ? `with ${tracesOnly}, no model is checked. Pass it to --models, or use "synod validate" for only the traces`
          : entry.reason,
      ),
      usedBy: spec === undefined ? usersOf(resolve(entry.file)) : [],
    }));
  const ignored = (place: string, reason: string): number =>
    leftOut.push(remarkOn({ kind: 'cfg', name: `the expect comment ${place}` }, 'left-out', reason));
  for (const [path, line] of expectLines)
    if (used.has(path) && tracesOnly === undefined)
      ignored(`at ${relative('.', path)}:${line}`, 'it counts only in a cfg file');
  if (isOneModel && ownCfg?.hasExpectation === true && notForRows !== '--until')
    ignored(`of ${ownCfg.file}`, `it does not count with ${notForRows}`);
  return { files, leftOut };
}

/** Only running a model shows which files it reads. */
export function withUsed({ files, leftOut }: Fates, read: readonly string[]): Fates {
  const paths = new Set(read.map((file) => resolve(file)));
  return {
    files: files.map((entry) =>
      entry.fate === 'left out' && paths.has(resolve(entry.file)) ? { ...entry, fate: 'used' } : entry,
    ),
    leftOut: leftOut.filter(({ name }) => !paths.has(resolve(name))),
  };
}
