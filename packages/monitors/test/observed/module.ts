// Runs the text of ObservedRaftQueue.tla or ObservedLog.tla, one line at a time.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadModules } from '@synod/compiler';
import { exactPattern, modulesModel } from '@synod/conformance/internal';
import { fromJson, type Json, parseConfig, set, type TlaValue } from '@synod/tla';
import type { Constants } from '../../src/observed/monitor.js';
import { root } from '../root.js';

export type Line = readonly [action: string, server: string, ...parameters: Json[]];

export interface Cluster extends Constants {
  readonly servers: readonly string[];
}

export const commands = ['x', 'y'] as const;

export interface CompiledModule {
  readonly initial: number;
  /** The state after a line, or undefined if the module rejects it. */
  next(state: number, line: Line): number | undefined;
  /** The value of an operator without parameters. */
  value(state: number, operator: string): TlaValue;
}

/** @param edit changes the text of the module, and of those that it extends */
export async function compileModule(
  spec: string,
  { servers, voters, firstIndex, quorums, adoptsOnAppend = false }: Cluster,
  edit: (text: string, name: string) => string,
): Promise<CompiledModule> {
  const read = (name: string): string => edit(readFileSync(join(root, 'specs', `${name}.tla`), 'utf8'), name);
  const [module, prefix] = spec === 'ObservedRaft' ? ['ObservedRaftQueue', 'Queued'] : [spec, ''];
  const modules = await loadModules(module, (name) =>
    Promise.resolve(name.startsWith('Observed') ? read(name) : undefined),
  );
  const constants = {
    Server: set(servers),
    Voters: set(voters),
    FirstIndex: firstIndex,
    Quorums: set(quorums.map((sizes) => fromJson({ ...sizes }))),
    ...(spec === 'ObservedRaft'
      ? { Command: set(commands), None: 'None', AdoptsOnAppend: adoptsOnAppend }
      : { Value: set(commands) }),
  };
  const model = modulesModel(modules, module, {
    ...parseConfig(`SPECIFICATION ${prefix}Spec`, 'cfg'),
    constants,
  });
  const { space } = model.onDemand ?? model;
  return {
    initial: space.initial[0] as number,
    next(state, [action, ...values]) {
      const parameters = values.map((json) => {
        const isSet = action === 'Configure' && Array.isArray(json);
        return exactPattern(isSet ? set(json as string[]) : fromJson(json), json);
      });
      const operator = prefix + (action === 'Restart' && values.length === 5 ? 'RestartWith' : action);
      // With `some`, the space does not try to list the action's infinitely many other steps.
      const steps = [...space.steps(state, { action: operator, parameters, some: true })];
      if (steps.length > 1) throw new Error(`${action} has ${steps.length} next states`);
      return steps[0]?.to;
    },
    value: (state, operator) => space.operator(operator)?.(state) as TlaValue,
  };
}

/** The text of a trace file. */
export function traceText(spec: string, cluster: Cluster, lines: readonly Line[]): string {
  const header = {
    trace: 1,
    spec,
    constants: {
      Voters: cluster.voters,
      FirstIndex: cluster.firstIndex,
      Quorums: cluster.quorums,
      ...(spec === 'ObservedRaft' && cluster.adoptsOnAppend && { AdoptsOnAppend: true }),
    },
  };
  const events = lines.map(([action, ...params]) => ({ action, params }));
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}
