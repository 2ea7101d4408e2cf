test('a CommonJS test loads Synod with import()', async () => {
  const { assertEquivalent } = await import('synod/conformance');
  const { program } = await import('../lock/check.ts');
  await assertEquivalent('lock/Lock.tla', program);
});
