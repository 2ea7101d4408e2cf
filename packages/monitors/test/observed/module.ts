// Runs the text of ObservedRaft.tla or ObservedLog.tla, one line at a time.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadModules } from '@synod/compiler';
import { exactPattern, modulesModel } from '@synod/conformance/internal';
import { fromJson, type Json, parseConfig, set, type TlaValue } from '@synod/tla';
import { root } from '../root.js';

export type Line = readonly [action: string, server: string, ...parameters: Json[]];

export interface Cluster {
  readonly servers: readonly string[];
  readonly voters: readonly string[];
  readonly firstIndex: number;
}

export const commands = ['x', 'y'] as const;

export interface CompiledModule {
  readonly initial: number;
  /** The state after a line, or undefined if the module rejects it. */
  next(state: number, line: Line): number | undefined;
  /** The value of an operator without parameters. */
  value(state: number, operator: string): TlaValue;
}

/** @param edit changes the module's text */
export async function compileModule(
  spec: string,
  { servers, voters, firstIndex }: Cluster,
  edit: (text: string) => string,
): Promise<CompiledModule> {
  const text = edit(readFileSync(join(root, 'specs', `${spec}.tla`), 'utf8'));
  const modules = await loadModules(spec, (name) => Promise.resolve(name === spec ? text : undefined));
  const constants = {
    Server: set(servers),
    Voters: set(voters),
    FirstIndex: firstIndex,
    ...(spec === 'ObservedRaft' ? { Command: set(commands), None: 'None' } : { Value: set(commands) }),
  };
  const model = modulesModel(modules, spec, { ...parseConfig('SPECIFICATION Spec', 'cfg'), constants });
  const { space } = model.onDemand ?? model;
  return {
    initial: space.initial[0] as number,
    next(state, [action, ...values]) {
      const parameters = values.map((json) => {
        const isSet = action === 'Configure' && Array.isArray(json);
        return exactPattern(isSet ? set(json as string[]) : fromJson(json), json);
      });
      // With `some`, the space does not try to list the action's infinitely many other steps.
      const steps = [...space.steps(state, { action, parameters, some: true })];
      if (steps.length > 1) throw new Error(`${action} has ${steps.length} next states`);
      return steps[0]?.to;
    },
    value: (state, operator) => space.operator(operator)?.(state) as TlaValue,
  };
}

/** The text of a trace file. */
export function traceText(spec: string, cluster: Cluster, lines: readonly Line[]): string {
  const header = { trace: 1, spec, constants: { Voters: cluster.voters, FirstIndex: cluster.firstIndex } };
  const events = lines.map(([action, ...params]) => ({ action, params }));
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}
