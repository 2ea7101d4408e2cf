import { parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { type Evaluator, evaluator, loadModules } from '../index.js';

const texts: Readonly<Record<string, string>> = {
  M: `---- MODULE M ----
EXTENDS Naturals
CONSTANT K
Foo == 1
Bar == Foo + 10
Baz(a) == a + K
Small == 5 \\in Nat
====`,
  R: `---- MODULE R ----
EXTENDS Naturals, E
CONSTANT C, F(_)
VARIABLE x
I == INSTANCE M WITH K <- 3
J == INSTANCE M WITH K <- C
MyFoo == 2
MyC == 7
MyF(a) == a * 100
MyNat == 0..3
MyPlus(a, b) == 100
Seen == <<I!Foo, I!Bar, I!Small, 5 \\in Nat>>
Own == <<Lower, Upper>>
Twice(G(_), a) == G(G(a))
Applied == <<F(1), MyF(1 \\div 0), Twice(MyF, 1), I!Baz(1)>>
====`,
  E: '---- MODULE E ----\nLOCAL Hidden == 50\nLower == 20\nUpper == Lower\n====',
  P: '---- MODULE P ----\nL == INSTANCE M WITH K <- 3\nOwn == L!Foo\n====',
  V: '---- MODULE V ----\nQ == INSTANCE P\nSeen == <<Q!L!Foo, Q!L!Bar, Q!Own>>\n====',
  U: `---- MODULE U ----
EXTENDS Naturals
INSTANCE M WITH K <- 3
Three == 3
Seen == <<Foo, Bar>>
====`,
};

async function spec(constants: string, root = 'R'): Promise<Evaluator> {
  const modules = await loadModules(root, (name) => Promise.resolve(texts[name]));
  const config = parseConfig(`CONSTANTS\n${constants}`, `${root}.cfg`);
  return evaluator(modules, root, config.constants, config);
}

const complete = 'C <- MyC\nF <- MyF';

describe('the substitutions of a cfg file', () => {
  it('replace constants with operators, in instances too', async () => {
    const model = await spec(complete);
    expect(model.evaluate('C', undefined)).toBe(7);
    expect(model.evaluate('F', undefined, [2])).toBe(200);
    expect(model.evaluate('J!Baz', undefined, [1])).toBe(8);
    expect(model.evaluate('Seen', undefined)).toEqual([1, 11, true, true]);
  });

  // Each of these values is what TLC 2.18 prints.
  it.each([
    ['Nat <- MyNat', [1, 11, false, false]],
    ['Nat <- [M] MyNat', [1, 11, false, false]],
    ['Nat <- [Naturals] MyNat', [1, 11, false, false]],
    ['Foo <- [M] MyFoo', [2, 12, true, true]],
  ])('%s replaces a definition', async (substitution, seen) => {
    expect((await spec(`${complete}\n${substitution}`)).evaluate('Seen', undefined)).toEqual(seen);
  });

  it('replace an extended definition everywhere, and an instantiated one only in the root', async () => {
    expect((await spec(`${complete}\nLower <- MyFoo`)).evaluate('Own', undefined)).toEqual([2, 2]);
    expect((await spec('Foo <- Three', 'U')).evaluate('Seen', undefined)).toEqual([3, 11]);
    expect((await spec('Foo <- [M] Three', 'U')).evaluate('Seen', undefined)).toEqual([3, 13]);
  });

  // As in TLC 2.18, overriding `I!Foo` does not affect the uses of `Foo` inside the instantiated module.
  it.each([
    ['I!Foo = 5', [5, 11, true, true]],
    ['I!Foo <- MyFoo I!Small <- FALSE', [2, 11, false, true]],
    ['+ <- MyPlus', [1, 100, true, true]],
  ])('%s replaces a standard operator, or a definition of an instance', async (substitution, seen) => {
    expect((await spec(`${complete}\n${substitution}`)).evaluate('Seen', undefined)).toEqual(seen);
  });

  it('do not affect a nested instance as seen from its own module', async () => {
    const model = await spec('Q!L!Foo = 5', 'V');
    expect(model.evaluate('Seen', undefined)).toEqual([5, 11, 1]);
  });

  it.each([
    ['F <- MyF MyF = 3', [3, 3, 3, 4]],
    ['F = 2 MyF <- FALSE Twice = 9', [2, false, 9, 4]],
    ['F <- MyFoo MyFoo = 6 MyF <- MyFoo', [6, 6, 6, 4]],
    ['F <- TRUE MyF = 3 Baz <- [M] FALSE', [true, 3, 3, false]],
    ['F <- TRUE MyF = 3 I!Baz = 8', [true, 3, 3, 8]],
  ])('%s gives an operator one value for all arguments', async (constants, applied) => {
    expect((await spec(`C <- MyC ${constants}`)).evaluate('Applied', undefined)).toEqual(applied);
  });

  it('can assign a value to a definition, and that value to a constant', async () => {
    expect((await spec(`${complete}\nLower = 9`)).evaluate('Own', undefined)).toEqual([9, 9]);
    expect((await spec('F <- MyF\nMyC = 5\nC <- MyC')).evaluate('C', undefined)).toBe(5);
  });

  it.each([
    ['C <- Nope\nF <- MyF', 'cannot override C with Nope, which is not an operator of the module', 2],
    ['C <- x\nF <- MyF', 'cannot override C with x, which is not an operator of the module', 2],
    ['C <- MyC\nF <- MyC', 'cannot override F, which has 1 parameter, with MyC, which has 0', 3],
    [
      `${complete}\nNope <- MyC`,
      'cannot override Nope: the module has no constant or definition with that name',
      4,
    ],
    [`${complete}\nx <- MyC`, 'cannot override x:', 4],
    [`${complete}\nFoo <- MyC`, 'cannot override Foo:', 4],
    [`${complete}\nHidden <- MyC`, 'cannot override Hidden:', 4],
    [`${complete}\nNope <- [M] MyC`, 'cannot override Nope:', 4],
    [`${complete}\nMyC <- [Naturals] MyFoo`, 'cannot override MyC:', 4],
    [`${complete}\nFoo <- [Q] MyC`, 'cannot override Foo in Q', 4],
    [`${complete}\nMyC <- MyFoo`, 'MyC is on the right of a `<-`', 2],
    [`${complete}\nI!Nope <- MyC`, 'cannot override I!Nope:', 4],
    [`${complete}\nLen <- MyF`, 'cannot override Len:', 4],
  ])('%s is rejected', async (constants, message, line) => {
    await expect(spec(constants)).rejects.toMatchObject({
      code: 'cfg',
      message: expect.stringContaining(message),
      place: { file: 'R.cfg', line },
    });
  });

  it.each([
    ['F <- MyF', 'the constant C has no value'],
    [`${complete}\nNope = 3`, 'Nope is not an assignable constant of module R'],
  ])('%s is rejected because constants and values do not match', async (constants, message) => {
    await expect(spec(constants)).rejects.toThrow(message);
  });
});
