/** The titles of the scenes in the diagrams. */
export const phrases: readonly (readonly [english: string, chinese: string])[] = [
  ['the program asks for the stock', '程序要 stock'],
  ['a circle of properties', '属性的循环依赖'],
  ['a circle of constructors', '构造器的循环依赖'],
  ['a bean without advice', '没有通知的 bean'],
  ['a proxy of the kind interface', '基于接口的代理'],
  ['a proxy of the kind subclass', '基于子类的代理'],
  ['the handler throws', '处理器抛出异常'],
  ['a reads twice', 'a 读取两次'],
  ['b reads, and then commits', 'b 读取，然后提交'],
  ['b changes the price', 'b 修改价格'],
  ['a reads before and after its own commit', 'a 在自己提交前后各读一次'],
  ['template method', '模板方法'],
  ['facade, factory and singleton', '门面、工厂和单例'],
  ['prototype', '原型'],
  ['delegate and interpreter', '委派和解释器'],
  ['observer', '观察者'],
]
