// Runs before the other modules, which would fail in an old browser and leave the page blank.
if (!('getOrInsertComputed' in Map.prototype)) {
  const message = 'This page needs Chrome 145, Firefox 144 or Safari 26.2, or later.';
  document.body.prepend(message);
  throw new Error(message);
}
