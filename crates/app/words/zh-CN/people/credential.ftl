# 名称
noun-credential = 登录凭据
noun-factor_rule = 两步验证的规定
holding-credential = 您添加的验证器、通行密钥、备用码和统一账号的绑定，在“两步验证”里能看、能删
credential-kind-app = 验证器
credential-kind-passkey = 通行密钥
credential-kind-recovery = 备用码
credential-kind-provider = 县里的统一账号

# 登录的第二步
factor-step-title = 安全验证
factor-code = 动态码
factor-code-hint = 验证器上的6个数字。手机不在身边，就填纸上的一个备用码
factor-recovery-hint = 纸上的16个数字，每个只能用一次
factor-lost = 手机和备用码都丢了，请给您开户的乡镇或县里重置。

# 自己的页面
factor-title = 两步验证
factor-link = 验证器、通行密钥、备用码
factor-none = 尚未开启两步验证。
factor-owed = 县里规定您的账号须开启两步验证。添加验证器或通行密钥后即可继续办事。
factor-was-reset = { $day }，管理人员重置了您的两步验证。不是您要求的，请马上告诉县里。
factor-since = { $day }添加
factor-remove = 删除
factor-name = 名称（选填）
factor-name-hint = 比如：我的手机、办公室电脑
factor-done-added = 已添加。
factor-done-removed = 已删除。您在其他设备上的登录也已退出。
factor-done-linked = 已绑定，以后可以用它登录。
factor-done-recovered = 您用掉了一个备用码。手机要是丢了，请添加新的，再把旧的删除。
factor-confirm-title = 确认身份
factor-confirm-text = 任选一种办法确认。确认以后，{ $minutes }分钟内可以添加、删除或修改。
factor-confirm-password = 用密码确认
factor-confirm-demo = 演示账号没有密码，直接确认
factor-confirm-code = 用动态码确认
factor-password-wrong = 密码不对。
factor-kept-what = 验证用的密钥、您填的名称、添加日期。不收集指纹和锁屏密码
factor-kept-why = 登录时核实您的身份
factor-kept-until = 到您删除或账号注销为止
factor-kept-who = 您本人。负责开通账号的乡镇和县里只能看到验证方式的种类

# 验证器
factor-app-text = 手机上的应用或小程序，每半分钟出6个数字，没有网也能用。
factor-app-add = 添加验证器
factor-app-scan = 在手机上打开一个验证器（应用商店里搜“身份验证器”），用它扫这个码。别让旁人拍到。
factor-app-qr = 给验证器扫的二维码
factor-app-type = 扫不了，就把这串密钥填进验证器，类型选“基于时间”：
factor-app-open = 用这部手机上的验证器打开
factor-app-code-hint = 验证器上现在显示的6个数字
factor-app-go = 核对并添加
factor-app-wrong = 对不上。请填验证器上现在的6个数字，再看看手机的时间准不准。

# 通行密钥
factor-passkey-text = 使用手机或电脑的指纹、锁屏密码，或者插入安全密钥。请勿在公用电脑上添加。
factor-passkey-add = 添加通行密钥
factor-passkey-use = 用通行密钥
factor-passkey-failed = 没有成功：可能是取消了、等太久了，或者这台设备不合适。可以再试一次。
factor-passkey-no-browser = 这个浏览器在这里用不了通行密钥。请换个浏览器，或者用验证器、备用码。
factor-passkey-no-address = 这个网址用不了通行密钥：网址要以https开头，而且是域名。验证器和备用码照常能用。

# 备用码
factor-recovery-once = 两步验证已开启。下面的备用码只显示这一次，请现在打印或抄下来。
factor-recovery-how = 手机不在身边时，登录的第二步填一个备用码。每个只能用一次。这张纸要锁好，别和密码放在一起。
factor-recovery-kept = 我已保存
factor-recovery-left = 还剩{ $n }个
factor-recovery-renew = 重新生成，旧的作废

# 重置
factor-reset = 手机丢失处理
factor-reset-text = 先当面或打电话核实是本人。重置会删除这个账号的验证器、通行密钥、备用码和统一账号的绑定，各处的登录都退出，密码不变。记录里会写明是您办的。
factor-reset-go = 重置两步验证
factor-reset-done = 已重置。请本人立即用密码登录，重新添加；没有密码的，请为其生成设密码的链接。

# 县里的规定
factor-rule-title = 两步验证的适用范围
factor-rule-advice = 目前仅凭密码就能查看居民资料，建议要求工作人员开启两步验证。
factor-rule-go = 设置两步验证规定
factor-rule-undecided = 县里尚未规定，目前自愿开启。
factor-rule-state = { $day }起：{ $who }
factor-rule-text = 保存后立即生效：应开启而未开启的人，须先添加验证器或通行密钥才能办事。请提前通知大家。居民登录不受影响。
factor-rule-who = 适用人员
factor-rule-posts = 能看到个人资料的有：{ $posts }。
factor-required-nobody = 不作要求，各人自愿
factor-required-persons = 能看到个人资料的人
factor-required-staff = 全体工作人员
factor-rule-save = 保存规定
factor-rule-done = 规定保存了。
factor-rule-find = 查找账号
factor-rule-unknown = 没有这个工作用户名。
factor-rule-provider = 工作人员可以用{ $name }登录。已开启两步验证的，返回本站后仍须验证。
factor-rule-provider-counts = 工作人员可以用{ $name }登录。已在对方完成两步验证的，本次无需再验证；本站的两步验证仍须开启，用于密码登录。

# 统一账号
provider-name = 县里的统一账号
provider-none = 这里没有接入县里的统一账号，工作人员用密码登录。
provider-go = 用{ $name }登录
provider-link-go = 绑定{ $name }
provider-confirm-go = 用{ $name }确认
provider-or-password = 也可以在下面设一个密码。统一账号连不上的时候，密码照常能用。
provider-no-password = 您还没有设过密码。
provider-loses-form = 用这种方式登录，未提交的表单不会保留。如需继续提交，请用密码登录。
provider-linked = 已经绑定，可以用它登录。
provider-not-linked = 还没有绑定。绑定以后可以用它登录，您的职务不变。
provider-unlink = 解除绑定
provider-down = { $name }现在连不上。请用密码登录，或者过一会儿再试。
provider-refused = { $name }没能确认是您。请再试一次，或者用密码登录。
provider-unlinked = 您的{ $name }还没有绑定这里的账号。请先用密码登录，在“两步验证”里绑定；没有密码的，请乡镇或县里发一个链接。
provider-unconfirmed = 请用绑定的那个{ $name }重新登录一次。
provider-stale = 没有绑定：{ $name }用的是早先的登录，可能是别人的。请先在{ $name }退出，再来绑定。
provider-no-time = 没有绑定：{ $name }没有说明您是什么时候登录的。请管理员让它在令牌里带上auth_time。

# 办不了的原因
refusal-credential-code-format = 动态码是6个数字，备用码是16个数字。
refusal-credential-code-wrong = 这个码不对。看看手机的时间准不准；备用码每个只能用一次。
refusal-credential-code-used = 这个码用过了。等验证器换了数字再填。
refusal-credential-too-many-tries = 错误次数过多。请15分钟后再试，仍不行请等到明天；也可以改用备用码或通行密钥。如果不是您本人填错的，请修改密码。
refusal-credential-passkey = 通行密钥没有通过核对。请再试一次，或者换个办法。
refusal-credential-expired = 这一步等得太久，或者已经办过了。请从头再来一次。
refusal-credential-unconfirmed = 请先确认是您本人，再改。
refusal-credential-too-many = 验证器和通行密钥加起来最多{ $max }个。请先删除一个。
refusal-credential-taken = 已绑定本站的一个账号，不能重复绑定。
refusal-credential-linked = 您的账号已经绑定了一个。要换，请先解除绑定。
refusal-credential-no-factor = 先添加验证器或通行密钥，才有备用码。
refusal-credential-last-factor = 县里规定您要开两步验证。请先添加新的，再删这一个。
refusal-credential-last-way-in = 解除以后您就登录不了了。请先在“我的”里设一个密码。
refusal-credential-own-reset = 自己的两步验证，请在“两步验证”页面里改。
refusal-credential-owed = 县里规定您的账号要开两步验证。请回到首页，按提示添加验证器或通行密钥。
refusal-factor-rule-own-first = 请先为您自己开启两步验证，再要求他人开启。
provider-cannot-confirm = { $name }未提供您的登录时间，不能用它确认。请用密码确认；没有密码的，请乡镇或县里发送链接设置密码。
