import { join } from 'node:path';
import { type Expression, type Module, parseModule, type Span } from '@synod/compiler';
import { linesOf } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import { readModuleText } from '@synod/tla/node/internal';
import { type Token, tokensOfLine } from './tokens.js';

/** A named unit of a TLA+ module. */
export interface SpecDefinition {
  readonly module: string;
  readonly name: string;
  readonly kind: 'definition' | 'instance' | 'assumption' | 'theorem' | 'constant' | 'variable';
  readonly formals: readonly string[];
  readonly file: string;
  readonly line: number;
  /** The tokens after `==`, without comments. Empty for a constant or a variable. */
  readonly text: readonly Token[];
  readonly body: Expression | undefined;
}

/**
 * Reads a module's named units in source order: definitions, instances, assumptions, theorems, constants and variables.
 *
 * @param dir the directory that contains `<module>.tla`
 * @throws InputError if the file cannot be read or has a syntax error
 */
export async function readDefinitions(dir: string, module: string): Promise<readonly SpecDefinition[]> {
  const file = join(dir, `${module}.tla`);
  const text = await readModuleText(file);
  if (text === undefined) throw new InputError('no-module', 'module not found', { file });
  return moduleDefinitions(await parseModule(text, file));
}

/** Lists the named units of a parsed module. */
export function moduleDefinitions(module: Module): readonly SpecDefinition[] {
  const toDefinition = (
    kind: SpecDefinition['kind'],
    name: string,
    { file, line }: Span,
    rest: Partial<SpecDefinition> = {},
  ): SpecDefinition => ({
    module: module.name,
    name,
    kind,
    formals: [],
    file,
    line,
    text: [],
    body: undefined,
    ...rest,
  });
  return module.units.flatMap((unit): readonly SpecDefinition[] => {
    const text = (): readonly Token[] => textAfterEquals(module, unit.span);
    switch (unit.type) {
      case 'constants':
      case 'variables': {
        const kind = unit.type === 'constants' ? 'constant' : 'variable';
        return unit.names.map(({ name, span }) => toDefinition(kind, name, span));
      }
      case 'definition':
      case 'instance': {
        if (unit.name === undefined) return [];
        const formals = unit.parameters.map(({ name }) => name);
        const body = unit.type === 'definition' ? unit.body : undefined;
        return [toDefinition(unit.type, unit.name, unit.span, { formals, text: text(), body })];
      }
      case 'assume':
      case 'theorem': {
        if (unit.name === undefined) return [];
        const kind = unit.type === 'assume' ? 'assumption' : 'theorem';
        return [toDefinition(kind, unit.name, unit.span, { text: text(), body: unit.body })];
      }
    }
  });
}

function textAfterEquals(module: Module, span: Span): readonly Token[] {
  const tokens = linesOf(module, span)
    .flatMap(({ code, line }) => tokensOfLine(code, line))
    .filter(({ line, column }) => line > span.line || column >= span.column)
    .filter(({ line, column }) => line < span.endLine || column < span.endColumn);
  return tokens.slice(tokens.findIndex(({ text }) => text === '==') + 1);
}
