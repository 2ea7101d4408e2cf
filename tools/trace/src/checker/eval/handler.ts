import { existsSync } from 'node:fs';
import { evaluator, loadModules } from '@synod/compiler';
import { defineExpression } from '@synod/compiler/internal';
import { type LoadedModel, loadModel, loadSpecification, modelConfig } from '@synod/compiler/node/internal';
import { InputError, key, parseConfig } from '@synod/tla';
import { cfgOf } from '../open/specification.js';

export interface EvalFlags {
  readonly spec?: string;
  readonly cfg?: string;
  readonly config?: string;
  readonly constant?: readonly string[];
  readonly library?: readonly string[];
}

const standardScope = '---- MODULE Eval ----\nEXTENDS Integers, Sequences, FiniteSets, Bags, TLC\n====';

/** Runs `synod eval EXPRESSION`. */
export async function evalCommand(text: string, flags: EvalFlags): Promise<number> {
  const scope = await loadScope(flags);
  const { root, config } = scope;
  const { modules, name } = defineExpression(scope, { text, label: '<expression>', maxLevel: 0 });
  console.log(key(evaluator(modules, root, config.constants, config).evaluate(name, undefined)));
  return 0;
}

async function loadScope(flags: EvalFlags): Promise<Pick<LoadedModel, 'modules' | 'root' | 'config'>> {
  const { spec, constant, library: libraries } = flags;
  const cfg = cfgOf(flags);
  const config = parseConfig('', '');
  if (spec === undefined) {
    if (constant !== undefined) throw new InputError('options', '--constant requires --spec FILE.tla');
    if (cfg !== undefined || libraries !== undefined)
      throw new InputError(
        'options',
        `${cfg === undefined ? '--library' : '--cfg'} requires --spec FILE.tla`,
      );
    const modules = await loadModules('Eval', () => Promise.resolve(standardScope));
    return { modules, root: 'Eval', config };
  }
  const options = { cfg, constant, libraries, translate: true };
  if (cfg !== undefined || existsSync(spec.replace(/\.tla$/i, '.cfg'))) return loadModel(spec, options);
  const loaded = await loadSpecification(spec, options);
  return { ...loaded, ...modelConfig('', '', { ...loaded, constant }) };
}
