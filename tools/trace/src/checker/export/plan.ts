import { join } from 'node:path';
import { openModule, signatures } from '@synod/conformance/internal';
import {
  folderOf,
  isTranscribed,
  type Model,
  type ModelEntry,
  openModel,
  type Project,
} from '@synod/models/internal';
import { labelKey, type TransitionSystem } from '@synod/spec';
import { key, product } from '@synod/tla';
import type { Manifest } from '@synod/tla/node';
import { type ExportPlan, exportModel } from '@synod/tlc';
import { terminalProgress } from '../../terminal/display.js';

/**
 * The plan for TLC's export of a model. Without TypeScript, it is made of the module's text: its steps, and
 * no operators.
 */
export async function planOf(project: Project, entry: ModelEntry): Promise<ExportPlan> {
  if (isTranscribed(entry)) return exportPlan(project, await openModel(project, entry));
  const folder = folderOf(project, entry);
  const file = (ending: string): string => join(folder, `${entry.name}.${ending}`);
  const { planOfOwn } = await import('./module-plan.js');
  const { plan } = await planOfOwn(await openModule(file('tla'), file('cfg')), folder);
  return { ...plan, module: entry.module, expected: figuresOf(entry) };
}

/** The plan for TLC's export of a model: every action with every choice of parameters, and every operator. */
function exportPlan(project: Project, { entry, system, steps }: Model): ExportPlan {
  return {
    model: entry.name,
    specsFolder: folderOf(project, entry),
    module: entry.module,
    variables: system.variables,
    ...(system.nextName === undefined ? {} : { next: system.nextName }),
    instances: steps ? instancesOf(system) : [],
    operators: signatures(system),
    expected: figuresOf(entry),
  };
}

function figuresOf({ distinct, generated, depth }: ModelEntry): ExportPlan['expected'] & object {
  return { distinct, generated, depth };
}

function instancesOf({ actions }: TransitionSystem): ExportPlan['instances'] {
  return actions.flatMap(({ name, definition, formals }) =>
    Array.from(product(formals.map(({ domain }) => domain)), (parameters) => ({
      action: name,
      parameters: parameters.map(key),
      ...(definition === undefined ? {} : { formula: labelKey(definition, parameters) }),
    })),
  );
}

/** Has TLC write an export, and shows how far it is. */
export async function exported(
  plan: ExportPlan,
  folder: string,
  options: Parameters<typeof exportModel>[2],
): Promise<Manifest> {
  const progress = terminalProgress();
  try {
    const onProgress = (text: string): void => progress(`${plan.model}: ${text}`);
    return await exportModel(plan, folder, { ...options, onProgress });
  } finally {
    progress.done();
  }
}
