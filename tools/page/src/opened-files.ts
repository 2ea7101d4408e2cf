import type { OpenedFile } from './types.js';

/** The files that the user has opened, by role. */
export interface FileGroups {
  readonly modules: readonly OpenedFile[];
  readonly cfgs: readonly OpenedFile[];
  /** The file that maps the lines of an application log to trace events. */
  readonly mapping: OpenedFile | undefined;
  readonly traces: readonly OpenedFile[];
}

/** @throws Error if there are several mappings */
export function groupFiles(files: readonly OpenedFile[]): FileGroups {
  const modules = files.filter(({ name }) => name.endsWith('.tla'));
  const cfgs = files.filter(({ name }) => name.endsWith('.cfg'));
  const nonSpecFiles = files.filter((file) => !modules.includes(file) && !cfgs.includes(file));
  const mappings = nonSpecFiles.filter(isMapping);
  if (mappings.length > 1) throw new Error(`Open only one of the mappings ${namesOf(mappings)}.`);
  return {
    modules,
    cfgs,
    mapping: mappings[0],
    traces: nonSpecFiles.filter((file) => !mappings.includes(file)),
  };
}

export const isSchedule = (text: string): boolean => /^\s*\{"schedule"/.test(text);

/** Recognizes a mapping by its two required fields, so that one with a syntax error is still reported as a mapping. */
export function isMapping({ name, text }: OpenedFile): boolean {
  return name.endsWith('.json') && /"map"\s*:\s*\d/.test(text) && /"lines"\s*:\s*\[/.test(text);
}

/**
 * Picks the root module and its cfg file. Prefers a module with a cfg file of the same name, then a module that no
 * other module imports.
 *
 * @throws Error if several cfg files could apply
 */
export function rootModule(
  modules: readonly OpenedFile[],
  cfgs: readonly OpenedFile[],
): { readonly root: string | undefined; readonly cfg: OpenedFile | undefined } {
  const names = modules.map(({ name }) => name.replace(/\.tla$/, ''));
  const cfgOf = (module: string | undefined): OpenedFile | undefined =>
    cfgs.find(({ name }) => name === `${module}.cfg`);
  const imported = new Set(modules.flatMap(({ text }) => importsOf(text)));
  const root = names.find(cfgOf) ?? names.find((name) => !imported.has(name)) ?? names[0];
  if (cfgOf(root) === undefined && cfgs.length > 1)
    throw new Error(`Open only one of the cfg files ${namesOf(cfgs)}.`);
  return { root, cfg: cfgOf(root) ?? cfgs[0] };
}

/** The modules that a module extends or instantiates. */
export function importsOf(text: string): readonly string[] {
  const lists = text.matchAll(/\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)/g);
  return [...lists].flatMap(([, list = '']) => list.split(/[\s,]+/));
}

const namesOf = (files: readonly OpenedFile[]): string => files.map(({ name }) => name).join(', ');
