import { existsSync, statSync } from 'node:fs';
import { dirname, normalize } from 'node:path';
import type { InputError } from '@synod/tla';
import { expandPatterns, isDirectory, isPattern } from '../../terminal/patterns.js';
import {
  defaultCfg,
  isCfg,
  isCfgReassigned,
  isModule,
  listFiles,
  ModelFinder,
  readDirectives,
} from './find-models.js';

/** Whether `synod check` reports a row per model, because `explore` could not do what the arguments ask for. */
export function needsRows(operands: readonly string[], given: string | undefined): boolean {
  const modules = operands.filter((path) => isModule(path) && !isPattern(path) && !isDirectory(path));
  const others = expandPatterns(operands.filter((path) => !modules.includes(path)));
  if (others.some((path) => listFiles(path).some(({ file }) => isModule(file) || isCfg(file)))) return true;
  const [module] = modules;
  if (module === undefined || operands.length > 1) return modules.length > 1;
  if (given === undefined && isCfgReassigned(module)) return true;
  const cfg = given ?? defaultCfg(module);
  if (existsSync(cfg)) return hasExpectation(cfg);
  const finder = new ModelFinder(modules);
  return (
    given === undefined &&
    finder.list(dirname(module)).some((file) => isCfg(file) && finder.moduleOf(file) === normalize(module))
  );
}

function hasExpectation(cfg: string): boolean {
  try {
    // A pipe can be read only once.
    return statSync(cfg, { bigint: true }).isFile() && readDirectives(cfg).expect !== undefined;
  } catch (error) {
    return (error as InputError).code === 'directive';
  }
}
