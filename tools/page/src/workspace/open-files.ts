import { type BundledContent, headerOf, traceRoot } from '../bundled-files.js';
import { groupFiles, importsOf, rootModule } from '../opened-files.js';
import type { ModelSource, OpenedFile } from '../types.js';
import { changedFiles, hasRootModule, newWorkspace, noModel, noTraces, type Workspace } from './workspace.js';

const mentions = (files: readonly OpenedFile[], { name }: Pick<OpenedFile, 'name'>): boolean =>
  files.some(({ text }) => text.split(/\W+/).includes(name.replace(/\.tla$/, '')));

/**
 * Adds files to those that are open, if they belong together, and otherwise replaces those.
 *
 * @throws Error if the files do not determine what to show
 */
export function withFiles(
  current: Workspace,
  files: readonly OpenedFile[],
  bundled: BundledContent,
): Workspace {
  const { modules, cfgs, mapping, traces } = groupFiles(files);
  const earlier = groupFiles(current.traces);
  const isLog = traces.length > 0 && headerOf(traces).trace === undefined;
  const map = mapping ?? (isLog ? earlier.mapping : undefined);
  const logs = traces.length === 0 && mapping !== undefined ? earlier.traces : traces;
  if (mapping !== undefined && logs.length === 0)
    throw new Error('Open the mapping file together with the log file that it applies to.');
  const recorded = [...logs, ...(map === undefined ? [] : [map])];
  const source =
    modules.length > 0
      ? withModules(current.source, modules, cfgs, bundled)
      : withoutModules(current.source, [...cfgs, ...recorded], bundled);
  const isSameModel = source.root === current.source.root || !hasRootModule(current.source);
  const { spec, model } = headerOf(current.traces);
  const isNamed = ownModules(source, bundled).some(({ name }) =>
    [`${spec}.tla`, `${model}.tla`].includes(name),
  );
  const kept = isSameModel || isNamed ? current : { traces: noTraces, expressions: [] };
  // A new version keeps the run, as an edit does. A search is repeated.
  const { path, from, at, find } = current;
  return newWorkspace(source, {
    ...(source.root === current.source.root && recorded.length === 0 && { path, from, at, find }),
    traces: recorded.length > 0 ? recorded : kept.traces,
    expressions: kept.expressions,
  });
}

function ownModules(source: ModelSource, bundled: BundledContent): readonly OpenedFile[] {
  const { modules } = groupFiles(changedFiles(source, bundled.source(source.root)));
  return modules.filter(({ name }) => name !== `${traceRoot}.tla`);
}

function withModules(
  current: ModelSource,
  modules: readonly OpenedFile[],
  cfgs: readonly OpenedFile[],
  bundled: BundledContent,
): ModelSource {
  // An exact copy of a bundled module is the user's too.
  const opened = current.own?.map((name) => ({ name, text: current.files[name] ?? '' })) ?? [];
  const own = [...ownModules(current, bundled), ...opened];
  const isRelated =
    own.some((file) => mentions(modules, file)) || modules.some((file) => mentions(own, file));
  const kept = isRelated ? own.filter(({ name }) => !modules.some((file) => file.name === name)) : [];
  const all = [...modules, ...kept];
  const keepsCfg = isRelated && cfgs.length === 0 && rootModule(all, []).root === current.root;
  return bundled.sourceForFiles([
    ...all,
    ...(keepsCfg ? [{ name: `${current.root}.cfg`, text: current.cfg }] : cfgs),
  ]);
}

/** A cfg file or a trace applies to the user's open specification, unless it names a bundled one. */
function withoutModules(
  current: ModelSource,
  files: readonly OpenedFile[],
  bundled: BundledContent,
): ModelSource {
  const { cfgs, traces } = groupFiles(files);
  const { cfg } = rootModule([], cfgs);
  const own = ownModules(current, bundled);
  const isOwn = own.some(({ name }) => name === `${current.root}.tla`);
  const { spec, model } = headerOf(files);
  const named = traces.length > 0 ? spec : cfg?.name.replace(/\.cfg$/, '');
  const isOther =
    named !== undefined && hasRootModule(bundled.source(named)) && !mentions(own, { name: named });
  const hasOwnCfg = current.root !== traceRoot && current.cfg !== bundled.source(current.root).cfg;
  const specified = importsOf(current.files[`${current.root}.tla`] ?? '');
  const fitsCfg =
    hasOwnCfg && cfg === undefined && (model === current.root || specified.includes(spec ?? 'Paxos'));
  if (isOwn ? !isOther : fitsCfg) return { ...current, cfg: cfg?.text ?? current.cfg };
  try {
    const source = bundled.sourceForFiles(files);
    // The edits of a bundled specification stay.
    const edits = isOwn ? [] : own.map(({ name, text }) => [name, text] as const);
    return { ...source, files: { ...source.files, ...Object.fromEntries(edits) } };
  } catch (error) {
    if (traces.length === 0) throw error;
    // The trace waits for its specification, and its view says so.
    return noModel;
  }
}
