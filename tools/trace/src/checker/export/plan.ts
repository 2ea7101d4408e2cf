import { join } from 'node:path';
import { definesOperator, openEngine, openModule, signatures } from '@synod/conformance/internal';
import {
  folderOf,
  isTranscribed,
  type Model,
  type ModelEntry,
  openModel,
  type Project,
} from '@synod/models/internal';
import type { TransitionSystem } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { key, product } from '@synod/tla';
import type { Manifest } from '@synod/tla/node';
import { type ExportPlan, exportModel } from '@synod/tlc';
import { terminalProgress } from '../../terminal/progress.js';

/**
 * Plans the export of a bundled model's state graph with TLC. If its specification has no transcription (TypeScript
 * port), the plan is derived from the TLA+ source and includes transitions but no operator values.
 */
export async function planExport(project: Project, entry: ModelEntry): Promise<ExportPlan> {
  const dir = folderOf(project, entry);
  const file = (extension: string): string => join(dir, `${entry.name}.${extension}`);
  if (isTranscribed(entry)) {
    const plan = planTranscribedExport(project, await openModel(project, entry));
    // The module of an earlier release may lack operators of the transcription. `synod conform` lists them as not compared.
    const { lowered } = await openEngine({ spec: file('tla'), cfg: file('cfg') });
    return { ...plan, operators: plan.operators.filter(({ name }) => definesOperator(lowered, name)) };
  }
  const { planUserExport } = await import('./module-plan.js');
  const { plan } = await planUserExport(await openModule(file('tla'), file('cfg')), dir);
  return { ...plan, module: entry.module, expected: expectedCounts(entry) };
}

/** Plans the export of a model with a TypeScript port: every action with every argument tuple, and every operator. */
function planTranscribedExport(project: Project, { entry, system, hasTransitions }: Model): ExportPlan {
  return {
    model: entry.name,
    specsFolder: folderOf(project, entry),
    module: entry.module,
    variables: system.variables,
    ...(system.nextName === undefined ? {} : { next: system.nextName }),
    instances: hasTransitions ? instancesOf(system, entry) : [],
    operators: signatures(system),
    expected: expectedCounts(entry),
  };
}

function expectedCounts({ distinct, generated, depth }: ModelEntry): ExportPlan['expected'] & object {
  return { distinct, generated, depth };
}

function instancesOf({ actions }: TransitionSystem, { sampled }: ModelEntry): ExportPlan['instances'] {
  // Only the states of a sample have steps. Its module defines this predicate.
  const guard = sampled === true ? 'IsSampled /\\ ' : '';
  return actions.flatMap(({ name, definition = name, formals }) =>
    Array.from(product(formals.map(({ domain }) => domain)), (parameters) => ({
      action: name,
      parameters: parameters.map(key),
      formula: guard + labelKey(definition, parameters),
    })),
  );
}

/** Runs the TLC export and shows its progress. */
export async function exportWithProgress(
  plan: ExportPlan,
  dir: string,
  options: Parameters<typeof exportModel>[2],
): Promise<Manifest> {
  const progress = terminalProgress();
  try {
    const onProgress = (text: string): void => progress(`${plan.model}: ${text}`);
    return await exportModel(plan, dir, { ...options, onProgress });
  } finally {
    progress.done();
  }
}
