import { set } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { loadSpec } from '../../test/support.js';
import { evaluator, loadModules, type ReadModule } from '../index.js';

const load = (texts: Readonly<Record<string, string>>, root = 'A'): ReturnType<typeof loadModules> =>
  loadModules(root, (name) => Promise.resolve(texts[name]));

describe('loadModules', () => {
  it('follows EXTENDS and INSTANCE, and does not read standard modules', async () => {
    expect([...(await loadSpec('MCPaxosTiny')).keys()].toSorted()).toEqual([
      'Consensus',
      'MCPaxosTiny',
      'Paxos',
      'Voting',
    ]);
  });

  it('reports a missing module and where it is imported', async () => {
    await expect(load({ A: '---- MODULE A ----\nEXTENDS Naturals, B\n====' })).rejects.toMatchObject({
      code: 'tla-unknown-module',
      message: `cannot find module B: it is not built in, and B.tla is not in the specification's directory or in "libraries". Add that file, or use a standard module: Naturals, Integers, Reals, FiniteSets, Sequences, TLC, Bags`,
      place: { file: 'A.tla', line: 2, column: 19 },
    });
    await expect(load({})).rejects.toMatchObject({
      code: 'tla-unknown-module',
      message: 'cannot find module A',
    });
  });

  it("has built-in community modules, and prefers the user's version", async () => {
    const text = '---- MODULE A ----\nEXTENDS Functions, Naturals\n====';
    expect((await load({ A: text })).get('Functions')?.isBuiltIn).toBe(true);
    const own = '---- MODULE Functions ----\nx == 1\n====';
    expect([...(await load({ A: text, Functions: own })).keys()]).toEqual(['Functions', 'A']);
  });

  it('uses the built-in module where TLC has a Java override', async () => {
    const text = '---- MODULE A ----\nEXTENDS Json, Other\n====';
    const modules = await loadModules('A', (name) =>
      Promise.resolve(
        name === 'A' ? text : { text: `---- MODULE ${name} ----\n====`, file: `${name}.tla`, hasJava: true },
      ),
    );
    expect(modules.get('Json')?.units.length).toBeGreaterThan(5);
    expect(modules.get('Other')?.units).toEqual([]);
  });

  it('finds a second module in the root file, with correct locations', async () => {
    const text =
      '---- MODULE A ----\nEXTENDS B\ny == x\n====\n-- a word --\n---- MODULE B ----\nx == 1\n====';
    const modules = await load({ A: text });
    expect(modules.get('B')?.units).toMatchObject([{ name: 'x', span: { file: 'A.tla', line: 7 } }]);
  });

  it('keeps library modules separate from user modules of the same name', async () => {
    const text = '---- MODULE A ----\nEXTENDS Functions, SequencesExt\nx == <<Range(1), ToSet(<<2>>)>>\n====';
    const own = '---- MODULE Functions ----\nRange(f) == f\n====';
    const modules = await load({ A: text, Functions: own });
    expect(evaluator(modules, 'A', {}).evaluate('x', {})).toEqual([1, set([2])]);
  });

  it('reads standard modules on request: extra definitions apply, and native operators stay native', async () => {
    const texts: Readonly<Record<string, string>> = {
      A: '---- MODULE A ----\nEXTENDS Sequences, Naturals\nx == <<Len(<<1>>), Twice(2)>>\n====',
      Sequences: '---- MODULE Sequences ----\nLOCAL INSTANCE Naturals\nLen(s) == 77\nTwice(s) == 2 * s\n====',
    };
    const read: ReadModule = (name) => Promise.resolve(texts[name]);
    const modules = await loadModules('A', read, read);
    expect(evaluator(modules, 'A', {}).evaluate('x', {})).toEqual([1, 4]);
  });

  it('lets a specification redefine a name that a library module imports transitively', async () => {
    const text = (module: string): string =>
      `---- MODULE A ----\nEXTENDS SequencesExt, ${module}\nCONSTANT Max\nRange(f) == 1\nx == \\E Min \\in {2} : Min = Range(3) + Max\n====`;
    expect(evaluator(await load({ A: text('Integers') }), 'A', { Max: 1 }).evaluate('x', {})).toBe(true);
    const named = await load({ A: text('Functions') });
    expect(() => evaluator(named, 'A', { Max: 1 })).toThrow('`Range` is declared or defined twice');
  });

  it('rejects a TLC-only operator when it is evaluated', async () => {
    const text = '---- MODULE A ----\nEXTENDS IOUtils\nx == IOExec(<<"ls">>)\ny == zeroPadN(7, 3)\n====';
    const spec = evaluator(await load({ A: text }), 'A', {});
    expect(spec.evaluate('y', {})).toBe('007');
    expect(() => spec.evaluate('x', {})).toThrow('`IOExec` of IOUtils is not supported');
  });

  it('caches parsed modules by file and text', async () => {
    const texts = { A: '---- MODULE A ----\nEXTENDS B\n====', B: '---- MODULE B ----\nx == 1\n====' };
    const [first, again] = [await load(texts), await load(texts)];
    expect(again.get('B')).toBe(first.get('B'));
    const other = await load({ ...texts, B: texts.B.replace('1', '2') });
    expect(other.get('A')).toBe(first.get('A'));
    expect(other.get('B')).not.toEqual(first.get('B'));
    const elsewhere = await loadModules('B', () => Promise.resolve({ text: texts.B, file: 'C.tla' }));
    expect(elsewhere.get('B')?.units).not.toEqual(first.get('B')?.units);
    const wrong = { A: '---- MODULE A ----\nx == ) + 1\n====' };
    for (const _ of [1, 2]) await expect(load(wrong)).rejects.toMatchObject({ code: 'tla-syntax' });
  });

  it('keeps a recently used module cached while the cache overflows', async () => {
    const texts = { A: '---- MODULE A ----\nrecent == 1\n====' };
    const first = (await load(texts)).get('A');
    for (let i = 0; i < 150; i++) {
      await load({ A: `---- MODULE A ----\nfiller == ${i}\n====` });
      expect((await load(texts)).get('A')).toBe(first);
    }
  });

  it('rejects a mismatched module name, and cyclic dependencies', async () => {
    await expect(load({ A: '---- MODULE B ----\n====' })).rejects.toMatchObject({ code: 'tla-module-name' });
    await expect(
      load({ A: '---- MODULE A ----\nEXTENDS B\n====', B: '---- MODULE B ----\nI == INSTANCE A\n====' }),
    ).rejects.toMatchObject({ code: 'tla-cycle', place: { file: 'B.tla', line: 2 } });
  });
});
