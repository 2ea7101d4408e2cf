// For a few permutations, straight-line code with constant shifts is several times faster than `createMinimizer`.
import { ensureCapacity } from '@synod/spec/internal';
import type { Engine } from '../engine.js';
import type { PackedFunction } from '../memo/state-layout.js';
import { compileFactory, unroll } from '../unroll.js';
import type { ValuePermutation } from '../values/symmetry.js';
import { bitOffsetOf, type Permuter } from './permuters.js';

const maxPermutations = 6;
/** V8 does not optimize a function that is much longer. */
const maxMoves = 400;

export function canUnroll(permutations: number, permuters: readonly Permuter[]): boolean {
  const moves = permuters.reduce(
    (sum, { fields, count }) => sum + (fields?.shape().domain.length ?? count),
    0,
  );
  return permutations <= maxPermutations && moves > 0 && permutations * moves <= maxMoves;
}

/** Like `createMinimizer`, for fixed permutations. Each is dropped at the first word in which its image is greater. */
export function compileMinimizer(
  permutations: readonly ValuePermutation[],
  permuters: readonly Permuter[],
  width: number,
): NonNullable<Engine['representative']> {
  const words = permuters.flatMap(({ firstWord, count }) =>
    Array.from({ length: count }, (_, i) => firstWord + i),
  );
  const tables: string[] = [];
  const variableCode = ({ fields, firstWord, count }: Permuter, v: number, p: number): string => {
    const compare = (i: number): string => `
      if (!isLess && word > least${firstWord + i}) break permutation${p};
      isLess ||= word < least${firstWord + i};
      least${firstWord + i} = word;`;
    if (fields === undefined)
      return `${unroll(count, (i) => `image[${i}] = 0;`)}
        permuters[${v}].permute(permutations[${p}], states, at, image);
        ${unroll(count, (i) => `word = image[${i}]; ${compare(i)}`)}`;
    // For each value, the id of its image, or 0 if it is not known yet.
    const table = `images${p}_${v}`;
    tables.push(`let ${table} = new Int32Array(16);
      const fill_${table} = (id) => (${table} = ensureCapacity(${table}, id + 1))[id] = imageOf(${p}, ${v}, id);`);
    return unroll(count, (i) => wordCode(fields, permutations[p] as ValuePermutation, i, table) + compare(i));
  };
  const blocks = unroll(
    permutations.length,
    (p) => `permutation${p}: {
      let isLess = ${p === 0};
      ${permuters.map((permuter, v) => variableCode(permuter, v, p)).join('\n')}
    }`,
  );
  const code = `${tables.join('\n')}
    return function minimize(states, at, target, targetAt) {
      let id = 0, word = 0, ${words.map((word) => `least${word} = 0`).join(', ')};
      ${blocks}
      ${words.map((word) => `target[targetAt + ${word}] = least${word};`).join('\n')}
    };`;
  const imageOf = (p: number, v: number, id: number): number => {
    const { intern, valueAt } = (permuters[v] as Permuter).fields as PackedFunction;
    return intern((permutations[p] as ValuePermutation).apply(valueAt(id)));
  };
  const scope = { permutations, permuters, imageOf, ensureCapacity, image: new Int32Array(width) };
  return compileFactory(Object.keys(scope), code)(...Object.values(scope)) as ReturnType<
    typeof compileMinimizer
  >;
}

/** The statements that set `word` to one word of a function's image. */
function wordCode(f: PackedFunction, permutation: ValuePermutation, index: number, table: string): string {
  const moves = f.shape().domain.map((argument) => {
    const [from, to] = [bitOffsetOf(f, argument), bitOffsetOf(f, permutation.apply(argument))];
    if (to >> 5 !== index) return '';
    return `
      id = (states[at + ${f.firstWord + (from >> 5)}] >>> ${from & 31}) & ${(2 ** f.bits - 1) | 0};
      word |= ((id < ${table}.length ? ${table}[id] : 0) || fill_${table}(id)) << ${to & 31};`;
  });
  return `word = 0;${moves.join('')}`;
}
