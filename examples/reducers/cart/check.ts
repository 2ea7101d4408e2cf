import { assertEquivalent } from 'synod/conformance';
import { type Cart, cartSlice } from './cart.ts';

export const program = {
  initial: cartSlice.getInitialState(),
  reduce: (cart: Cart, { type, ...payload }: { type: string }) =>
    cartSlice.reducer(cart, { type: `cart/${type}`, payload }),
};
export const check = () => assertEquivalent('cart/Cart.tla', program);
