// With an option for traces, `synod check specs traces` must tell which arguments that option is about.
import { resolve } from 'node:path';
import { mayBeTrace } from '@synod/validate/internal';
import { expandPatterns } from '../../terminal/patterns.js';
import { isCfg, isModule, listFiles } from './find-models.js';

/**
 * Undefined unless one argument holds models and nothing that could be a trace. Otherwise all arguments are traces, and
 * the models beside them are their specifications.
 *
 * @param optionFiles files that options name, such as a mapping, which are no traces
 */
export function splitOperands(
  operands: readonly string[],
  optionFiles: readonly string[],
): Record<'models' | 'traces', readonly string[]> | undefined {
  const taken = new Set(optionFiles.map((file) => resolve(file)));
  const contents = operands.map((operand) => {
    const files = expandPatterns([operand]).flatMap((path) => listFiles(path).map(({ file }) => file));
    const hasModels = files.some((file) => isModule(file) || isCfg(file));
    const mayHaveTraces = !hasModels || files.some((file) => mayBeTrace(file) && !taken.has(resolve(file)));
    return { operand, hasModels, mayHaveTraces };
  });
  const traces = contents.filter(({ mayHaveTraces }) => mayHaveTraces).map(({ operand }) => operand);
  if (traces.length === 0 || traces.length === operands.length) return undefined;
  return { models: contents.filter(({ hasModels }) => hasModels).map(({ operand }) => operand), traces };
}
