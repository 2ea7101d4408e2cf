import type { TlcExport } from '@synod/conformance/internal';
import { openModel, openProject } from '@synod/models/internal';
import type { StateGraph, TransitionSystem } from '@synod/spec';
import { parseValue, type TlaValue, toJson } from '@synod/tla';
import { jobs } from '../../../../../packages/checker/trace-validation/test/oracle/jobs.js';
import {
  type SampledSpec,
  sampleSpec,
} from '../../../../../packages/checker/trace-validation/test/oracle/sampled-spec.js';
import { committedExport } from '../../../src/checker/open/tlc-export.js';

/** A specification with the inputs that each engine needs. */
export interface Subject {
  /** Input for the random trace generator. */
  readonly sampled: SampledSpec;
  readonly graph: StateGraph;
  /** The TypeScript version of the specification, if there is one. */
  readonly system: TransitionSystem | undefined;
  /** The directory with the modules. TLC is given `module` and the cfg file of the same name. */
  readonly dir: string;
  readonly module: string;
}

/** Opens a bundled model with its TLC export, or the test-only specification Jobs. */
export async function openSubject(name: string): Promise<Subject> {
  if (name === 'Jobs') {
    const jobsSpec = jobs();
    return {
      sampled: jobsSpec,
      graph: jobsSpec.graph,
      system: undefined,
      dir: import.meta.dirname,
      module: name,
    };
  }
  const project = await openProject(undefined);
  const entry = project.models.find((item) => item.name === name);
  if (entry === undefined) throw new Error(`there is no model ${name}`);
  const model = await openModel(project, entry);
  const { system, constants } = model;
  const exported = await committedExport(project, model);
  const { graph } = exported;
  const formals = new Map(
    system.actions.map((action) => [action.name, action.formals.map((item) => item.name)]),
  );
  const json = Object.fromEntries(Object.entries(constants).map(([item, value]) => [item, toJson(value)]));
  const operators = operatorsOf(exported);
  return {
    sampled: sampleSpec({ graph, formals, operators, model: name, constants: json }),
    graph,
    system,
    dir: project.specs,
    module: name,
  };
}

/** Returns the zero-argument operators, with the values that TLC computed. */
function operatorsOf({ operators }: TlcExport): ReadonlyMap<string, (state: number) => TlaValue> {
  const values = new Map<string, TlaValue>();
  const valueOf = (text: string): TlaValue => {
    const value = values.get(text) ?? parseValue(text);
    values.set(text, value);
    return value;
  };
  return new Map(
    operators.signatures.flatMap(({ name, formals }, index) =>
      formals.length > 0 ? [] : [[name, (state: number) => valueOf(operators.value(state, index))] as const],
    ),
  );
}
